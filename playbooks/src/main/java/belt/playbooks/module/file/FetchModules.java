package belt.playbooks.module.file;

import static belt.core.ShellWords.quote;

import belt.playbooks.PlaybookProblem;
import belt.playbooks.module.ModulePlan;
import belt.playbooks.module.NodePath;
import belt.playbooks.module.NodeProbe;
import belt.playbooks.task.Arguments;
import belt.playbooks.task.SearchPath;
import belt.playbooks.task.Task;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Modules that bring files to a node: from the web, from an archive, from a Git repository. The node itself compares
/// them with what it has.
public final class FetchModules {
    /// Sets the rights of `$d`; empty values keep what it has.
    private static final String RIGHTS =
            """
            was=$(stat -c '%a %U:%G' "$d")
            [ -z "$mode" ] || chmod "$mode" "$d"
            [ -z "$owner" ] || chown "$owner" "$d"
            [ "$was" = "$(stat -c '%a %U:%G' "$d")" ] || changed=yes
            """;

    /// Makes the names that tar lists those below `dest`. It lists absolute ones as they are, a stripped folder as `/`,
    /// and also those with `..`, which it does not unpack.
    private static final String INSIDE = "sed 's|^/*||' | grep -Ev '^$|(^|/)[.][.](/|$)'";

    private FetchModules() {}

    public static ModulePlan getUrl(Arguments args) {
        String url = args.require("url");
        if (!url.matches("https?://.+|ftp://.+|file://.+")) {
            throw args.wrong("url", "is '" + url + "', which is no address");
        }
        String dest = args.path("dest");
        String[] checksum = args.find("checksum").orElse(":").split(":", 2);
        if (checksum.length < 2 || !checksum[0].matches("|md5|sha1|sha224|sha256|sha384|sha512")) {
            throw args.wrong("checksum", "has not the form sha256:DIGITS");
        }
        String script =
                settings(args, dest)
                        + "u="
                        + quote(url)
                        + "\nwant="
                        + quote(checksum[1].strip())
                        + "\nsum="
                        + (checksum[0].isEmpty() ? "true" : checksum[0] + "sum")
                        + "\n"
                        + """
                        command -v curl >/dev/null || { echo 'the node has no curl: install it with package' >&2; exit 1; }
                        [ ! -d "$d" ] || d="${d%%/}/$(basename "${u%%%%\\?*}")"
                        if [ -n "$want" ] && [ -f "$d" ] && [ "$($sum <"$d" | cut -d' ' -f1)" = "$want" ]; then
                            : # it is there
                        else
                            t=$(mktemp "$d.XXXXXX")
                            trap 'rm -f "$t"' EXIT
                            set --
                            case $u in
                            http*) [ ! -f "$d" ] || [ -n "$want" ] || [ %s = yes ] || set -- -z "$d" ;;
                            esac # elsewhere curl would not tell an unchanged file from an empty one
                            code=$(%s -fsSL -m %d "$@" -o "$t" -w '%%{http_code}' "$u")
                            if [ -n "$want" ] && [ "$($sum <"$t" | cut -d' ' -f1)" != "$want" ]; then
                                echo "the checksum of $u is $($sum <"$t" | cut -d' ' -f1)" >&2
                                exit 1
                            fi
                            if [ "$code" != 304 ] && ! cmp -s "$t" "$d"; then
                                if [ -f "$d" ]; then chmod "$(stat -c %%a "$d")" "$t"; chown "$(stat -c %%u:%%g "$d")" "$t"
                                else chmod =rw "$t"; fi
                                mv "$t" "$d"
                                changed=yes
                            fi
                        fi
                        """
                                .formatted(
                                        args.flag("force").orElse(false) ? "yes" : "no",
                                        CurlConfig.of(args).command()
                                                + (args.flag("validate_certs").orElse(true)
                                                        ? ""
                                                        : " -k"),
                                        args.number("timeout", 600))
                        + RIGHTS
                        + "echo \"dest=$d\"; echo \"changed=$changed\"\n";
        return new ModulePlan.Work("get " + url, script, Optional.empty());
    }

    private static String settings(Arguments args, String dest) {
        String owner = args.find("owner").orElse("");
        String group = args.find("group").map(name -> ":" + name).orElse("");
        return "set -e\nchanged=no\nd="
                + quote(dest)
                + "\nmode="
                + args.mode().flatMap(_ -> args.find("mode")).map(m -> quote(m)).orElse("")
                + "\nowner="
                + quote(owner + group)
                + "\n";
    }

    public static ModulePlan unarchive(Arguments args, NodeProbe probe, SearchPath searched)
            throws InterruptedException {
        String src = args.require("src");
        String dest = args.path("dest");
        boolean there = args.flag("remote_src").orElse(!args.flag("copy").orElse(true));
        boolean address = src.contains("://");
        requireTar(args.task(), src);
        Optional<String> creates = args.find("creates");
        if (creates.isPresent() && !NodePath.look(creates.get(), probe).is("none")) {
            return new ModulePlan.Skip(creates.get() + " exists");
        }
        if (!NodePath.look(dest, probe).is("folder")) {
            throw args.wrong("dest", "is " + dest + ", which is no folder on the node");
        }
        Optional<Path> file =
                there || address
                        ? Optional.empty()
                        : Optional.of(searched.require(args, "files", src));
        var ignored =
                new ArrayList<String>(List.of("^$", "^tar: : Warning")); // of a stripped folder
        args.find("owner").ifPresent(_ -> ignored.add("Uid differs"));
        args.find("group").ifPresent(_ -> ignored.add("Gid differs"));
        args.mode().ifPresent(_ -> ignored.add("Mode differs"));
        String options =
                args.list("exclude").stream()
                        .map(name -> " " + quote("--exclude=" + name))
                        .collect(Collectors.joining());
        String extra =
                args.list("extra_opts").stream()
                        .map(option -> " " + quote(option))
                        .collect(Collectors.joining());
        String script =
                settings(args, dest)
                        + (there && !address
                                ? "t=" + quote(src) + "\n"
                                : "t=$(mktemp)\ntrap 'rm -f \"$t\"' EXIT\n"
                                        + (address ? download(src) : "cat >\"$t\"\n"))
                        + """
                        names=$(tar -tf "$t"%1$s%2$s%5$s)
                        if ! seen=$(LC_ALL=C tar -df "$t" -C "$d"%1$s%2$s 2>&1) &&
                            { [ -z "$seen" ] || echo "$seen" | grep -Evq %3$s; }
                        then
                            tar -xf "$t" -C "$d"%1$s%2$s
                            changed=yes
                        fi
                        cd "$d"
                        if [ -n "$mode$owner" ]; then
                            touched=$(echo "$names" | %6$s | while read -r d; do
                                # a link may lead out of dest
                                if [ -L "$d" ]; then [ -z "$owner" ] || chown -h "$owner" "$d"; continue; fi
                                changed=no
                                %4$s
                                [ "$changed" = no ] || echo "$d"
                            done)
                            [ -z "$touched" ] || changed=yes
                        fi
                        echo "changed=$changed"
                        """
                                .formatted(
                                        options,
                                        extra,
                                        quote(String.join("|", ignored)),
                                        RIGHTS.strip().replace("\n", "\n    "),
                                        extra.isEmpty() ? "" : " --show-transformed-names",
                                        INSIDE);
        return new ModulePlan.Work("unpack " + src + " to " + dest, script, file);
    }

    public static void requireTar(Task task, String src) {
        if (src.endsWith(".zip")) {
            throw task.place()
                    .wrong(
                            PlaybookProblem.NOT_SUPPORTED,
                            "unarchive of zip files is not supported by belt: use tar");
        }
    }

    private static String download(String address) {
        return """
        command -v curl >/dev/null || { echo 'the node has no curl: install it with package' >&2; exit 1; }
        curl -fsSL -m 600 -o "$t" %s
        """
                .formatted(quote(address));
    }

    public static ModulePlan git(Arguments args) {
        String repo = args.require("repo");
        String script =
                "set -e\nexport GIT_TERMINAL_PROMPT=0\nr="
                        + quote(repo)
                        + "\nd="
                        + quote(args.path("dest"))
                        + "\nv="
                        + quote(args.find("version").orElse("HEAD"))
                        + "\nforce="
                        + (args.flag("force").orElse(false) ? "yes" : "no")
                        + "\nupdate="
                        + (args.flag("update").orElse(true) ? "yes" : "no")
                        + "\ndepth="
                        + args.find("depth")
                                .map(n -> "--depth=" + args.number("depth", 1))
                                .orElse("")
                        + "\n"
                        + """
                        command -v git >/dev/null || { echo 'the node has no git: install it with package' >&2; exit 1; }
                        before=
                        modified=no
                        if [ -d "$d/.git" ]; then
                            cd "$d"
                            before=$(git rev-parse HEAD)
                            if [ -n "$(git status --porcelain --untracked-files=no)" ]; then
                                [ $force = yes ] || { echo "$d has local modifications; force: yes drops them" >&2; exit 1; }
                                git reset -q --hard
                                modified=yes
                            fi
                            git remote set-url origin "$r"
                        else
                            mkdir -p "$d"
                            cd "$d"
                            git init -q .
                            git remote add origin "$r"
                        fi
                        if [ -z "$before" ] || [ $update = yes ]; then
                            git fetch -q --tags --force $depth origin '+refs/heads/*:refs/remotes/origin/*'
                            branch=$v
                            if [ "$v" = HEAD ]; then
                                branch=$(git ls-remote --symref origin HEAD | sed -n 's|^ref: refs/heads/\\(.*\\)\\tHEAD$|\\1|p')
                            fi
                            if git rev-parse -q --verify "refs/remotes/origin/$branch" >/dev/null; then
                                git checkout -q --force -B "$branch" "refs/remotes/origin/$branch"
                            else
                                git cat-file -e "$v^{commit}" 2>/dev/null || git fetch -q $depth origin "$v"
                                git checkout -q --force --detach "$v^{commit}"
                            fi
                        fi
                        after=$(git rev-parse HEAD)
                        echo "before=$before"
                        echo "after=$after"
                        if [ "$before" = "$after" ] && [ $modified = no ]; then echo changed=no; else echo changed=yes; fi
                        """;
        return new ModulePlan.Work("check out " + repo, script, Optional.empty());
    }
}
