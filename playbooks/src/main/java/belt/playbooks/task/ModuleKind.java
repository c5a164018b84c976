package belt.playbooks.task;

import java.net.URI;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The supported modules, with the supported arguments of each.
public enum ModuleKind {
    APT(
            "apt",
            false,
            "name|update_cache|cache_valid_time|upgrade|autoremove",
            "name state=present|latest|absent update_cache:flag cache_valid_time:number"
                    + " upgrade=no|yes|safe|full|dist purge:flag autoremove:flag install_recommends:flag"
                    + " force_apt_get:flag lock_timeout:number default_release allow_downgrade:flag"
                    + " allow_unauthenticated:flag allow_change_held_packages:flag"),
    DNF(
            "dnf",
            false,
            "name|update_cache",
            "name "
                    + ModuleArgument.PACKAGE_STATES
                    + " update_cache:flag"
                    + ModuleArgument.RPM_OPTIONS),
    YUM(
            "yum",
            false,
            "name|update_cache",
            "name "
                    + ModuleArgument.PACKAGE_STATES
                    + " update_cache:flag"
                    + ModuleArgument.RPM_OPTIONS),
    ZYPPER("zypper", false, "name", "name " + ModuleArgument.PACKAGE_STATES + " update_cache:flag"),
    APK(
            "apk",
            false,
            "name|update_cache|upgrade",
            "name " + ModuleArgument.PACKAGE_STATES + " update_cache:flag upgrade:flag"),
    PACMAN(
            "pacman",
            false,
            "name|update_cache|upgrade",
            "name " + ModuleArgument.PACKAGE_STATES + " update_cache:flag upgrade:flag"),
    PACKAGE(
            "package",
            false,
            "name",
            "name "
                    + ModuleArgument.PACKAGE_STATES
                    + ModuleArgument.RPM_OPTIONS
                    + " update_cache:flag cache_valid_time:number purge:flag autoremove:flag install_recommends:flag"
                    + " default_release lock_timeout:number"),
    PIP(
            "pip",
            false,
            "name|requirements",
            "name version requirements state=present|absent|latest|forcereinstall executable extra_args chdir"
                    + " virtualenv virtualenv_command virtualenv_python virtualenv_site_packages:flag"),
    COPY(
            "copy",
            false,
            "dest src|content",
            "src content dest remote_src:flag force:flag validate mode:mode directory_mode:mode owner group"
                    + " backup:flag follow:flag"),
    TEMPLATE(
            "template",
            false,
            "src dest",
            "src dest force:flag validate mode:mode owner group backup:flag follow:flag"),
    FILE(
            "file",
            false,
            "path",
            "path state=file|directory|absent|link|touch mode:mode src owner group recurse:flag force:flag"
                    + " follow:flag access_time=preserve|now modification_time=preserve|now"),
    LINEINFILE(
            "lineinfile",
            false,
            "path",
            "path line regexp search_string backrefs:flag state=present|absent create:flag insertafter insertbefore"
                    + " validate mode:mode owner group backup:flag"),
    USER(
            "user",
            false,
            "name",
            "name state=present|absent uid group groups append:flag shell home create_home:flag comment"
                    + " generate_ssh_key:flag ssh_key_type ssh_key_bits:number ssh_key_file ssh_key_comment"
                    + " system:flag password update_password=always|on_create remove:flag force:flag"),
    GROUP("group", false, "name", "name state=present|absent gid system:flag"),
    SYSCTL(
            "sysctl",
            false,
            "name",
            "name value state=present|absent sysctl_file reload:flag sysctl_set:flag ignoreerrors:flag"),
    SERVICE(
            "service",
            false,
            "name|daemon_reload state|enabled|masked|daemon_reload",
            "name "
                    + ModuleArgument.SERVICE_STATES
                    + " enabled:flag masked:flag daemon_reload:flag pattern runlevel sleep arguments"),
    SYSTEMD(
            "systemd",
            false,
            "name|daemon_reload",
            "name "
                    + ModuleArgument.SERVICE_STATES
                    + " enabled:flag masked:flag daemon_reload:flag"),
    COMMAND(
            "command",
            true,
            "cmd|argv",
            "cmd argv chdir creates removes stdin stdin_add_newline:flag"),
    SHELL(
            "shell",
            true,
            "cmd",
            "cmd chdir creates removes executable stdin stdin_add_newline:flag"),
    BELT("belt", true, "cmd|argv", "cmd argv stdin"),
    WAIT_FOR(
            "wait_for",
            false,
            "port|path|timeout",
            "host port:number path timeout:number delay:number sleep:number connect_timeout:number search_regex"
                    + " state=started|stopped|present|absent"),
    DEBUG("debug", false, "", "msg var verbosity:number"),
    STAT("stat", false, "path", "path follow:flag get_checksum:flag get_mime get_attributes"),
    BLOCKINFILE(
            "blockinfile",
            false,
            "path",
            "path block marker marker_begin marker_end state=present|absent create:flag insertafter insertbefore"
                    + " validate mode:mode owner group backup:flag"),
    AUTHORIZED_KEY(
            "authorized_key",
            false,
            "user key",
            "user key state=present|absent exclusive:flag key_options comment path manage_dir:flag"),
    HOSTNAME("hostname", false, "name", "name"),
    MODPROBE(
            "modprobe",
            false,
            "name",
            "name state=present|absent params persistent=disabled|present|absent"),
    REBOOT(
            "reboot",
            false,
            "",
            "reboot_timeout:number post_reboot_delay:number test_command msg connect_timeout:number pre_reboot_delay:number"),
    MOUNT(
            "mount",
            false,
            "path state",
            "path src fstype opts dump passno state=mounted|present|unmounted|absent|remounted fstab"),
    CRON(
            "cron",
            false,
            "name",
            "name job minute hour day month weekday special_time=reboot|yearly|annually|monthly|weekly|daily|hourly user state=present|absent cron_file disabled:flag env:flag"),
    SCRIPT("script", true, "cmd", "cmd chdir creates removes executable"),
    GIT("git", false, "repo dest", "repo dest version force:flag update:flag depth:number"),
    GET_URL(
            "get_url",
            false,
            "url dest",
            "url dest checksum force:flag timeout:number headers mode:mode owner group"
                    + " validate_certs:flag url_username url_password force_basic_auth:flag"),
    UNARCHIVE(
            "unarchive",
            false,
            "src dest",
            "src dest remote_src:flag copy:flag creates exclude extra_opts mode:mode owner group"),
    URI(
            "uri",
            false,
            "url",
            "url method=GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS body body_format=raw|json status_code return_content:flag headers timeout:number"
                    + " follow_redirects=safe|all|none|yes|no validate_certs:flag user password url_username url_password"
                    + " force_basic_auth:flag"),
    INI_FILE(
            "ini_file",
            false,
            "path",
            "path section option value state=present|absent no_extra_spaces:flag allow_no_value:flag create:flag"
                    + " mode:mode owner group backup:flag"),
    TIMEZONE("timezone", false, "name", "name"),
    ASSERT("assert", false, "that", "that fail_msg success_msg quiet"),
    FAIL("fail", false, "", "msg"),
    PAUSE("pause", false, "", "seconds:number minutes:number prompt"),
    SET_FACT("set_fact", false, "", ""),
    ADD_HOST("add_host", false, "name", "name groups"),
    PING("ping", false, "", "data"),
    SETUP("setup", false, "", "gather_subset gather_timeout:number filter"),
    FETCH(
            "fetch",
            false,
            "src dest",
            "src dest flat:flag fail_on_missing:flag validate_checksum:flag"),
    SLURP("slurp", false, "src", "src"),
    FIND(
            "find",
            false,
            "paths",
            "paths patterns excludes use_regex:flag contains file_type=file|directory|link|any age"
                    + " age_stamp=mtime|atime|ctime size recurse:flag depth:number hidden:flag follow:flag"
                    + " get_checksum:flag"),
    REPLACE(
            "replace",
            false,
            "path regexp",
            "path regexp replace after before validate mode:mode owner group backup:flag"),
    TEMPFILE("tempfile", false, "", "state=file|directory path prefix suffix"),
    RAW("raw", true, "cmd", "cmd executable"),
    WAIT_FOR_CONNECTION(
            "wait_for_connection",
            false,
            "",
            "timeout:number delay:number sleep:number connect_timeout:number"),
    APT_REPOSITORY(
            "apt_repository",
            false,
            "repo",
            "repo state=present|absent filename update_cache:flag mode:mode"),
    UFW(
            "ufw",
            false,
            "state|default|rule|logging",
            "state=enabled|disabled|reloaded|reset default=allow|deny|reject rule=allow|deny|limit|reject"
                    + " logging=on|off|low|medium|high|full direction=in|incoming|out|outgoing|routed delete:flag"
                    + " insert:number route:flag log:flag interface interface_in interface_out from_ip from_port to_ip"
                    + " to_port proto=any|tcp|udp|ipv6|esp|ah|gre|igmp name comment"),
    GETENT("getent", false, "database", "database key service split fail_key:flag"),
    SERVICE_FACTS("service_facts", false, "", ""),
    PACKAGE_FACTS("package_facts", false, "", "manager=auto|apt|rpm|apk|pacman"),
    ASYNC_STATUS("async_status", false, "jid", "jid mode=status|cleanup"),
    INCLUDE_VARS("include_vars", true, "cmd|file|dir", "cmd file dir name"),
    META("meta", true, "", "cmd"),
    INCLUDE_TASKS("include_tasks", true, "", "cmd file"),
    INCLUDE_ROLE(
            "include_role",
            false,
            "name",
            "name tasks_from vars_from defaults_from handlers_from public:flag");

    /// The key of a free-text argument.
    public static final String FREE_TEXT = "cmd";

    /// The key of a template that gives further arguments.
    public static final String MORE = "args:";

    private final String word;
    private final boolean freeForm;
    private final String required;
    private final String written;

    private static final Map<ModuleKind, Map<String, ModuleArgument>> ARGUMENTS =
            Arrays.stream(values())
                    .collect(Collectors.toUnmodifiableMap(kind -> kind, ModuleKind::parsed));

    /// @param required argument names, separated by blanks; of `a|b` one is enough
    /// @param written arguments as {@link ModuleArgument#parse} reads them, separated by blanks
    ModuleKind(String word, boolean freeForm, String required, String written) {
        this.word = word;
        this.freeForm = freeForm;
        this.required = required;
        this.written = written;
    }

    private static Map<String, ModuleArgument> parsed(ModuleKind kind) {
        Map<String, ModuleArgument> arguments = new LinkedHashMap<>();
        for (String each : kind.written.isEmpty() ? new String[0] : kind.written.split(" ")) {
            ModuleArgument argument = ModuleArgument.parse(each);
            arguments.put(argument.name(), argument);
        }
        return Collections.unmodifiableMap(arguments);
    }

    public String word() {
        return word;
    }

    /// Whether it makes or changes one file or folder, which any account may do with its own.
    public boolean writesFiles() {
        return switch (this) {
            case COPY, TEMPLATE, FILE, LINEINFILE, BLOCKINFILE, REPLACE, INI_FILE -> true;
            default -> false;
        };
    }

    /// Whether it does not change the system by itself, so that it may run without root.
    public boolean harmless() {
        return switch (this) {
            case COMMAND,
                    SHELL,
                    SCRIPT,
                    BELT,
                    GIT,
                    GET_URL,
                    UNARCHIVE,
                    URI,
                    STAT,
                    WAIT_FOR,
                    DEBUG,
                    ASSERT,
                    FAIL,
                    PAUSE,
                    SET_FACT,
                    ADD_HOST,
                    PIP,
                    PING,
                    SETUP,
                    FETCH,
                    SLURP,
                    FIND,
                    TEMPFILE,
                    RAW,
                    WAIT_FOR_CONNECTION,
                    GETENT,
                    SERVICE_FACTS,
                    PACKAGE_FACTS,
                    ASYNC_STATUS,
                    INCLUDE_VARS,
                    META,
                    INCLUDE_TASKS,
                    INCLUDE_ROLE ->
                    true;
            default -> writesFiles();
        };
    }

    /// Whether it works on the node. The wait for a connection logs in by itself.
    public boolean needsLogin() {
        return switch (this) {
            case DEBUG,
                    ASSERT,
                    FAIL,
                    PAUSE,
                    SET_FACT,
                    ADD_HOST,
                    INCLUDE_VARS,
                    WAIT_FOR_CONNECTION ->
                    false;
            default -> true;
        };
    }

    /// Whether its text is a command, which may have options among its words.
    public boolean isCommand() {
        return this == COMMAND || this == SHELL || this == SCRIPT || this == RAW;
    }

    public boolean freeForm() {
        return freeForm;
    }

    /// Groups of arguments; of each at least one is needed.
    public List<List<String>> required() {
        return required.isEmpty()
                ? List.of()
                : Arrays.stream(required.split(" "))
                        .map(each -> List.of(each.split("\\|")))
                        .toList();
    }

    /// Whether its arguments are variables, with any name.
    public boolean takesAnyName() {
        return this == SET_FACT || this == ADD_HOST;
    }

    /// The arguments that it takes, by name.
    public Map<String, ModuleArgument> arguments() {
        return ARGUMENTS.getOrDefault(this, Map.of());
    }

    private static final Map<String, String> COLLECTIONS =
            Map.of(
                    "sysctl", "ansible.posix.",
                    "mount", "ansible.posix.",
                    "authorized_key", "ansible.posix.",
                    "modprobe", "community.general.",
                    "ufw", "community.general.",
                    "ini_file", "community.general.",
                    "timezone", "community.general.",
                    "zypper", "community.general.",
                    "apk", "community.general.",
                    "pacman", "community.general.");

    /// Accepts the full name too: `ansible.builtin.copy`, `ansible.posix.sysctl`.
    public static Optional<ModuleKind> find(String name) {
        String word = name.substring(name.lastIndexOf('.') + 1);
        String collection = name.substring(0, name.length() - word.length());
        boolean known =
                collection.isEmpty()
                        || collection.equals("ansible.builtin.")
                        || collection.equals(COLLECTIONS.get(word));
        String plain =
                switch (word) {
                    case "systemd_service" -> "systemd";
                    case "gather_facts" -> "setup";
                    default -> word;
                };
        return Arrays.stream(values()).filter(kind -> known && kind.word.equals(plain)).findFirst();
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(ModuleKind::word).toList();
    }
}
