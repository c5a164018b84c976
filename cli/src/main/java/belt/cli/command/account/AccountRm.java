package belt.cli.command.account;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.workspace.credential.AccountFile;
import belt.operations.workspace.plan.PlannedChange;

/// `belt account rm`.
final class AccountRm implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.MACHINES, "account rm", "Remove saved provider accounts")
                .target(Spec.Target.NO_CLUSTER)
                .arguments("NAME…")
                .example(
                        "belt account rm work",
                        "remove the saved account; the account at the provider is not affected");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        AccountFile file = AccountFile.of(call.io().environment());
        call.arguments().forEach(file::require);
        return Execution.of(
                        call, call.arguments(), name -> PlannedChange.remove("account", name, ""))
                .run(() -> {
                    for (String name : call.arguments()) {
                        file.remove(name);
                        call.out().result(Result.of("account", name, "removed"), name);
                    }
                });
    }
}
