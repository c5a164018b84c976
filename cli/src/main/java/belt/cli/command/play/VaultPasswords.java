package belt.cli.command.play;

import belt.cli.command.Call;
import belt.cli.command.Opt;
import belt.core.Secret;
import belt.playbooks.yaml.Vault;
import java.util.ArrayList;
import java.util.List;

/// The options that give the passwords of what `ansible-vault` has encrypted.
final class VaultPasswords {
    /// Ansible's own variable, for people who have set it already.
    private static final String VARIABLE = "ANSIBLE_VAULT_PASSWORD_FILE";

    final Opt<List<String>> files =
            Opt.list("--vault-password-file", "FILE")
                    .help(
                            "the password of files that ansible-vault has encrypted, or a program that prints it");
    final Opt<Boolean> ask = Opt.flag("-J, --ask-vault-pass").help("ask for that password");

    Vault vault(Call call) throws InterruptedException {
        var passwords = new ArrayList<Secret>();
        List<String> names = call.get(files);
        String usual = call.io().env().getOrDefault(VARIABLE, "");
        for (String name : names.isEmpty() && !usual.isEmpty() ? List.of(usual) : names) {
            String file = name.replaceFirst("^~(?=/)", System.getProperty("user.home"));
            passwords.add(Vault.password(call.io().path(file)));
        }
        if (call.has(ask)) {
            call.prompt().secret("Vault password:", _ -> true).ifPresent(passwords::add);
        }
        return new Vault(passwords);
    }
}
