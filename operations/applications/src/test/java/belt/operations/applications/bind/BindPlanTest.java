package belt.operations.applications.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.core.testkit.Needs;
import belt.model.BindStatus;
import belt.model.Dialect;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.Shipment;
import belt.model.image.FileIndex;
import belt.operations.SilentEnvironment;
import belt.operations.applications.compose.ComposeReader;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.invocation.Environment;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BindPlanTest {
    @TempDir private Path temporary;
    private Path project;
    private BindState state = BindState.EMPTY;

    @BeforeEach
    void createProject() throws IOException {
        project = Files.createDirectory(temporary.resolve("shop"));
    }

    private Path write(String file, String text) throws IOException {
        Path path = project.resolve(file).normalize();
        Files.createDirectories(Objects.requireNonNull(path.getParent()));
        return Files.writeString(path, text);
    }

    /// @param volumes those of the services s0, s1 and so on
    private StackSpec stack(String... volumes) {
        return stackWith("", volumes);
    }

    private StackSpec stackWith(String sections, String... volumes) {
        String text =
                IntStream.range(0, volumes.length)
                        .mapToObj(i ->
                                "  s%d: {image: hello, volumes: [%s]}\n".formatted(i, volumes[i]))
                        .collect(Collectors.joining("", "services:\n", sections));
        Environment io =
                SilentEnvironment.of(
                        project,
                        Map.of(
                                "HOME",
                                "/home/op",
                                "XDG_STATE_HOME",
                                temporary.resolve("state").toString()),
                        text);
        return ProjectConverter.convert("shop", ComposeReader.read(List.of("-"), project, io), io);
    }

    private BindPlan plan(String... volumes) {
        return plan(stack(volumes));
    }

    private BindPlan plan(StackSpec stack) {
        return BindPlan.of("shop", Map.of(), stack.services(), stack.source().binds(), state);
    }

    private static List<String> mounts(BindPlan plan) {
        return plan.services().values().stream()
                .flatMap(spec -> spec.container().mounts().stream())
                .map(mount ->
                        mount.source()
                                + (mount.volume() == null ? "" : "/" + mount.volume().subpath())
                                + " "
                                + mount.target())
                .toList();
    }

    private static List<TarEntry> entries(BindPlan plan) throws IOException {
        var out = new ByteArrayOutputStream();
        Objects.requireNonNull(plan.sources().getFirst().content()).writeTo(out, Set.of());
        var image = new TarInput(new ByteArrayInputStream(out.toByteArray()));
        image.next();
        image.next();
        var layer = new TarInput(image);
        var entries = new ArrayList<TarEntry>();
        for (Optional<TarEntry> next = layer.next(); next.isPresent(); next = layer.next()) {
            entries.add(next.get());
        }
        return entries;
    }

    private void existing(String... volumes) {
        state = new BindState(Map.of(), Set.of(volumes), Set.of(volumes), Set.of());
    }

    @Test
    void givesEveryWritableSourceAVolume() throws IOException {
        for (String file :
                List.of(
                        "site.conf",
                        "config/a",
                        "app.db",
                        "pg/PG_VERSION",
                        "media/.gitkeep",
                        "data/a",
                        "../shared/a")) {
            write(file, "x");
        }
        assertThat(
                        mounts(
                                plan(
                                        "./site.conf:/a:ro, ./config:/b, ./app.db:/c, ./pg:/d, ./media:/e, ./new:/f, /srv:/g, ~/x:/h, ../shared:/i:ro",
                                        "{type: bind, source: ./data, target: /j, x-belt: {bind: files}}, {type: bind, source: ./nfs, target: /k, x-belt: {bind: host}}")))
                .containsExactly(
                        "./site.conf /a",
                        "shop_bind-data-config/content /b",
                        "shop_bind-data-app.db/content /c",
                        "shop_bind-data-pg/content /d",
                        "shop_bind-data-media/content /e",
                        "shop_bind-data-new/content /f",
                        "/srv /g",
                        "/home/op/x /h",
                        "../shared /i",
                        "shop_bind-files-data/content /j",
                        project + "/nfs /k");
    }

    @Test
    void versionsDependOnContentAndModesButNotOnTheCheckout() throws IOException {
        write("html/a", "1");
        BindPlan first = plan("./html:/www:ro");
        state = new BindState(first.services(), Set.of(), Set.of(), Set.of());
        project = Files.move(project, temporary.resolve("other"));
        Path file = Files.setLastModifiedTime(project.resolve("html/a"), FileTime.fromMillis(0));
        assertThat(plan("./html:/www:ro").services()).isEqualTo(first.services());
        Files.setAttribute(file, "unix:mode", 0700);
        BindPlan second = plan("./html:/www:ro");
        assertThat(second.services()).isNotEqualTo(first.services());
        write("html/a", "2");
        assertThatThrownBy(() -> entries(second)).hasMessageContaining("./html has changed");
    }

    @Test
    void shipsTheProjectWithoutKeysHiddenDirectoriesAndNestedData() throws IOException {
        for (String file :
                List.of("app.js", ".belt/key", ".git/HEAD", "node_modules/a", "pg/PG_VERSION")) {
            write(file, "x");
        }
        Files.createSymbolicLink(project.resolve("link"), Path.of("app.js"));
        BindPlan plan = plan(".:/app, /app/node_modules", "./pg:/db");
        assertThat(entries(plan))
                .extracting(TarEntry::name)
                .containsExactly(
                        "content",
                        "content/app.js",
                        "content/link",
                        "content/node_modules",
                        "content/pg");
        assertThat(mounts(plan))
                .contains(
                        "shop_bind-data-./content /app",
                        "shop_bind-data-pg/content /app/pg",
                        "shop_bind-data-pg/content /db");
    }

    @Test
    void dataStaysInItsVolumeWhenParentsComeAndGo() {
        assertThat(mounts(plan("./v:/all", "./v/db:/db:ro")))
                .containsExactly(
                        "shop_bind-data-v/content /all", "shop_bind-data-v/content/db /db");
        existing("shop_bind-data-v");
        assertThat(mounts(plan("./v/db:/db"))).containsExactly("shop_bind-data-v/content/db /db");
        existing("shop_bind-data-v__db");
        assertThat(mounts(plan("./v:/all")))
                .containsExactly(
                        "shop_bind-data-v/content /all", "shop_bind-data-v__db/content /all/db");
    }

    @Test
    void anotherCheckoutNeitherOverwritesDataNorDeletesFiles() throws IOException {
        existing("shop_bind-data-state", "shop_bind-files-html");
        write("state/local", "x");
        assertThat(plan("./state:/a:ro, ./html:/b").services().values())
                .flatExtracting(spec -> spec.container().projectMounts())
                .hasSize(2)
                .allMatch(mount -> mount.seedOnly() && mount.image().isEmpty());
    }

    @Test
    void keepsABindThatWorksOnTheNodes() throws IOException {
        Map<String, ServiceSpec> running = stack("./data:/data").services();
        state = new BindState(Map.of(), Set.of(), Set.of(), Set.of(project + "/data"));
        assertThat(plan("./data:/data").services()).isEqualTo(running);
        state = new BindState(running, Set.of(), Set.of(), Set.of());
        project = Files.move(project, temporary.resolve("other"));
        assertThat(plan("./data:/data").services()).isEqualTo(running);
    }

    @Test
    void servicesThatShareANodeDirectoryStayWithIt() {
        Map<String, ServiceSpec> services =
                stack("/srv/media/new:/new", "/srv/media:/media:ro").services();
        List<Bind> binds =
                services.values().stream()
                        .map(spec ->
                                new Bind(
                                        spec.name(),
                                        "",
                                        spec.container().mounts().getFirst(),
                                        project,
                                        false,
                                        null))
                        .toList();
        assertThat(BindPlan.of("shop", Map.of(), services, binds, state).services().values())
                .allSatisfy(spec -> {
                    assertThat(spec.claims(1)).containsExactly("shop_bind-host-srv__media__new");
                    assertThat(spec.container().mounts()).allMatch(Mount::createMountpoint);
                });
    }

    @Test
    void errorsNameTheFile() throws IOException {
        assertThatThrownBy(() ->
                        plan("{type: bind, source: ./app.conf, target: /a, x-belt: {bind: files}}"))
                .hasMessageContaining("./app.conf does not exist");
        Files.createSymbolicLink(write("html/a", "").resolveSibling("key"), write("../key", "x"));
        for (String mount : List.of("./html:/a:ro", "./html/key:/a")) {
            assertThatThrownBy(() -> plan(mount))
                    .hasMessageContaining("./html/key is a link to")
                    .hasMessageContaining("outside the project");
        }
    }

    @Test
    void volumeNamesEncodeAnyPath() {
        for (String path : List.of("", "../a", "a_/_b", "a__b", "a b+*%,/2F")) {
            var volume = new BindVolume("shop", BindKind.DATA, Path.of(path));
            assertThat(volume.name()).matches("[\\w.-]+");
            assertThat(BindVolume.find("shop", volume.name())).contains(volume);
        }
    }

    private BindPlan composePlan(String name, String volumes) {
        Environment io =
                SilentEnvironment.of(
                        project,
                        Map.of(),
                        "services: {web: {image: hello, volumes: [" + volumes + "]}}");
        StackSpec stack =
                ProjectConverter.convert(name, ComposeReader.read(List.of("-"), project, io), io)
                        .mapServices(spec -> spec.withDialect(Dialect.COMPOSE));
        return BindPlan.of(name, Map.of(), stack.services(), stack.source().binds(), state);
    }

    private static List<ProjectMount> shipped(BindPlan plan) {
        return plan.services().values().stream()
                .flatMap(spec -> spec.container().projectMounts().stream())
                .toList();
    }

    /// The state after the plan has run and containers have written to its volumes.
    private void deployed(BindPlan plan, boolean running) {
        var statuses = new HashMap<String, BindStatus>();
        for (ProjectMount mount : shipped(plan)) {
            Shipment from = mount.shipment();
            if (from != null) {
                statuses.put(
                        mount.source(),
                        new BindStatus(
                                mount.seedOnly(),
                                false,
                                false,
                                List.of(
                                        new BindStatus.User(
                                                from.project(), from.checkout(), mount.origin()))));
            }
        }
        state =
                new BindState(
                        running ? plan.services() : Map.of(),
                        statuses.keySet(),
                        statuses.keySet(),
                        Set.of(),
                        statuses,
                        _ -> true,
                        StoredVersions.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"./data:/var/lib/app", "./data:/a.conf:ro", "./data:/data, .:/app"})
    void createsAMissingDirectoryAndShipsWhatIsAddedLater(String mounts) throws IOException {
        write("code", "x");
        BindPlan first = composePlan("shop", mounts);
        assertThat(project.resolve("data")).doesNotExist();
        first.createDirectories(_ -> {});
        deployed(first, true);
        assertThat(project.resolve("data")).isEmptyDirectory();
        assertThat(composePlan("shop", mounts).services()).isEqualTo(first.services());

        write("data/dump.sql", "x");
        assertThat(entries(composePlan("shop", mounts)))
                .extracting(TarEntry::name)
                .contains("content/dump.sql");
        assertThat(shipped(composePlan("shop", mounts))).noneMatch(ProjectMount::seedOnly);
    }

    @Test
    void deletingTheWholeLocalCopyChangesNothing() throws IOException {
        write("uploads/photo", "x");
        BindPlan first = composePlan("shop", "./uploads:/a");
        deployed(first, true);
        Files.move(project.resolve("uploads"), temporary.resolve("trash"));

        assertThat(composePlan("shop", "./uploads:/a").services()).isEqualTo(first.services());
        assertThat(composePlan("shop", "./uploads:/a").directories()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"./app:/app", "./app/store:/store"})
    void aDatabaseIsUploadedOnceAndIsNotPartOfTheVersion(String mounts) throws IOException {
        write("app/store/PG_VERSION", "17");
        BindPlan first = plan(mounts);
        assertThat(entries(first)).anyMatch(entry -> entry.name().endsWith("PG_VERSION"));
        deployed(first, true);
        write("app/store/table", "local rows");

        assertThat(plan(mounts).services()).isEqualTo(first.services());
        assertThat(plan(mounts).sources()).allMatch(source -> source.content() == null);
    }

    @Test
    void refusesToSeedASqliteFileWithoutItsLog() throws IOException {
        write("state", "SQLite format 3\0\0\0\2");
        write("state-wal", "commits");

        assertThatThrownBy(() -> plan("./state:/state")).hasMessageContaining("./state-wal");
    }

    @Test
    void dataFollowsTheDirectoryButIsNeverSharedBetweenRunningProjects() throws IOException {
        String mount = "./data:/data";
        write("data/orders", "first day");
        BindPlan shop = composePlan("shop", mount);
        deployed(shop, true);
        assertThat(mounts(composePlan("store", mount)))
                .containsExactly("store_bind-data-data/content /data");
        assertThat(composePlan("store", mount).notices())
                .anyMatch(text -> text.contains("shop_bind-data-data"));

        deployed(shop, false);
        BindPlan renamed = composePlan("store", mount);
        assertThat(mounts(renamed)).isEqualTo(mounts(shop));
        Files.move(project, temporary.resolve("elsewhere"));
        write("data/orders", "another project at the same path");
        assertThat(mounts(composePlan("store", mount))).isNotEqualTo(mounts(shop));

        deployed(renamed, false);
        assertThat(mounts(composePlan("store", mount))).isEqualTo(mounts(shop));
        deployed(renamed, true);
        assertThatThrownBy(() -> composePlan("shop", mount))
                .isInstanceOf(BeltException.Conflict.class);
    }

    private BindPlan planWithSecrets(String... volumes) throws IOException {
        for (String file : List.of("index.php", "conf/app.ini", "conf/db.pass", "certs/site.key")) {
            write(file, "text");
        }
        return plan(
                stackWith(
                        "secrets: {db: {file: conf/db.pass}, site: {file: certs/site.key}}\n",
                        volumes));
    }

    @ParameterizedTest
    @ValueSource(strings = {".:/app", ".:/app:ro", "./conf:/conf:ro"})
    void leavesOutSecretFiles(String volume) throws IOException {
        BindPlan plan = planWithSecrets(volume);
        assertThat(entries(plan))
                .extracting(TarEntry::name)
                .anyMatch(name -> name.endsWith("app.ini"))
                .noneMatch(name -> name.endsWith("db.pass") || name.endsWith("site.key"));
        assertThat(plan.notices()).anyMatch(text -> text.contains("./conf/db.pass"));
    }

    @Test
    void shipsSecretFilesThatAMountAsksFor() throws IOException {
        assertThat(entries(planWithSecrets("./certs:/certs:ro")))
                .extracting(TarEntry::name)
                .contains("content/site.key");
        assertThat(entries(planWithSecrets("./conf:/conf", "./conf/db.pass:/pass:ro")))
                .extracting(TarEntry::name)
                .contains("content/db.pass");
        assertThat(entries(planWithSecrets("./conf:/conf:ro", "./conf/db.pass:/pass:ro")))
                .extracting(TarEntry::name)
                .containsExactly("content", "content/app.ini");
    }

    @Test
    void shipsADumpOnlyWithItsOwnDirectory() throws IOException {
        write("index.php", "text");
        new Dumps(temporary.resolve("state/belt/dumps"))
                .remember(List.of(write("out/rows", "1").toRealPath()));
        assertThat(entries(plan(".:/site:ro")))
                .extracting(TarEntry::name)
                .containsExactly("content", "content/index.php", "content/out");
        assertThat(entries(plan("./out:/restore:ro")))
                .extracting(TarEntry::name)
                .contains("content/rows");
    }

    @Test
    void namesSecretFilesUntilTheyAreExcluded() throws IOException {
        write(".env", "PASSWORD=x");
        assertThat(plan(".:/app").notices()).anyMatch(text -> text.contains("exclude: [.env]"));

        BindPlan plan = plan("{type: bind, source: ., target: /app, x-belt: {exclude: [.env]}}");
        assertThat(plan.notices()).isEmpty();
        assertThat(entries(plan)).extracting(TarEntry::name).containsExactly("content");
    }

    @Test
    void uploadsAgainWhatTheClusterHasLost() throws IOException {
        checkOut("ci", 1001, 002);
        state =
                new BindState(
                        plan("./html:/www:ro").services(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        Map.of(),
                        _ -> false,
                        StoredVersions.NONE);
        checkOut("shop", 0, 022);

        assertThat(entries(plan("./html:/www:ro"))).isNotEmpty();
    }

    @Test
    void refusesFilesInsideExistingData() throws IOException {
        existing("shop_bind-data-v");
        write("v/conf/a", "x");
        assertThatThrownBy(() ->
                        plan(
                                "./v:/v, {type: bind, source: ./v/conf, target: /c, x-belt: {bind: files}}"))
                .isInstanceOfSatisfying(
                        BeltException.class,
                        e -> assertThat(e.code()).isEqualTo(BindProblem.EXCLUDED));
    }

    /// Only root can give the files another owner.
    private void checkOut(String directory, int owner, int umask) throws IOException {
        project = temporary.resolve(directory);
        for (String file :
                List.of("compose.yaml", "init.sql", "html/index", "html/uploads/.gitkeep")) {
            write(file, "x");
        }
        try (Stream<Path> paths = Files.walk(project)) {
            for (Path path : paths.toList()) {
                Files.setAttribute(
                        path, "unix:mode", (Files.isDirectory(path) ? 0777 : 0666) & ~umask);
                if (Files.getAttribute(temporary, "unix:uid").equals(0)) {
                    Files.setAttribute(path, "unix:uid", owner);
                    Files.setAttribute(path, "unix:gid", owner);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 002, 027, 077})
    void anotherCheckoutChangesOnlyWhatWasChangedDeliberately(int umask) throws IOException {
        String[] mounts = {"./init.sql:/init.sql", "./html:/www:ro, ./html/uploads:/uploads"};
        checkOut("shop", 0, 022);
        Map<String, ServiceSpec> deployed = plan(mounts).services();
        state = new BindState(deployed, Set.of(), Set.of(), Set.of());
        checkOut("ci", 1001, umask);
        assertThat(plan(mounts).services()).isEqualTo(deployed);
        assertThat(plan(mounts).sources()).allMatch(source -> source.content() == null);

        write("html/index", "y");
        assertThat(plan(mounts).services())
                .isNotEqualTo(deployed)
                .containsEntry("shop_s0", deployed.get("shop_s0"));
        Files.setAttribute(project.resolve("init.sql"), "unix:mode", 0444);
        assertThat(entries(plan(mounts))).extracting(TarEntry::mode).containsExactly(0444);

        checkOut("shop", 0, umask);
        assertThat(plan(mounts).services().values()).doesNotContainAnyElementsOf(deployed.values());
    }

    @Test
    void excludingAPathDoesNotDeleteIt() throws IOException {
        write("uploads/photo", "x");
        deployed(plan(".:/app"), true);
        String mount = "{type: bind, source: ., target: /app, x-belt: {exclude: [uploads]}}";

        assertThat(shipped(plan(mount)).getFirst().dataPaths()).containsExactly("content/uploads");
        assertThatThrownBy(() -> plan(mount, "./uploads/photo:/photo:ro"))
                .hasMessageContaining("./uploads/photo is excluded");
    }

    @Test
    void aJournalThatIsMountedAloneIsNeverUpdated() throws IOException {
        write("state", "");
        write("state-wal", "");

        assertThat(shipped(plan("./state:/state, ./state-wal:/state-wal")).getLast().seedOnly())
                .isTrue();
    }

    @Test
    void aCloneWithoutIgnoredFilesKeepsAReadOnlyDirectory() throws IOException {
        write("certs/key", "x");
        BindPlan first = plan("./certs:/certs:ro");
        deployed(first, true);
        project = temporary.resolve("ci");
        write("certs/.gitkeep", "");

        assertThat(plan("./certs:/certs:ro").services()).isEqualTo(first.services());
    }

    @Test
    void aRunningProjectDoesNotInheritTheVolumeOfOneThatWasRemoved() throws IOException {
        write("conf", "x");
        BindPlan shop = composePlan("shop", "./conf:/conf:ro");
        deployed(composePlan("dev", ".:/app"), false);
        state =
                new BindState(
                        shop.services(),
                        state.volumes(),
                        state.populated(),
                        Set.of(),
                        state.statuses(),
                        _ -> true,
                        StoredVersions.NONE);

        assertThat(composePlan("shop", "./conf:/conf:ro").services()).isEqualTo(shop.services());
    }

    @Test
    void anEditOfALargeSourceUploadsOnlyItsPack() throws IOException {
        write("data/large", "x".repeat(16 << 20));
        Path small = write("data/small", "1");
        FileTime modified = Files.getLastModifiedTime(small);
        BindPlan first = plan("./data:/a");
        deployed(first, true);
        assertThat(plan("./data:/a").services()).isEqualTo(first.services());
        Files.setLastModifiedTime(write("data/small", "2"), modified);
        BindImage edited = Objects.requireNonNull(plan("./data:/a").sources().getFirst().content());
        var missing = new HashSet<>(edited.packDigests());
        Objects.requireNonNull(first.sources().getFirst().content())
                .packDigests()
                .forEach(missing::remove);
        var upload = new ByteArrayOutputStream();
        edited.writeTo(upload, missing);
        assertThat(missing).hasSize(1);
        assertThat(upload.size()).isLessThan(10_000);
    }

    @Test
    void aShippedFileThatACommandHasReplacedIsNoChange() throws IOException {
        write("site/sitemap.xml", "shipped");
        BindPlan first = plan("./site:/a");
        FileIndex index = Objects.requireNonNull(first.sources().getFirst().content()).index();
        write("site/sitemap.xml", "generated");
        var copy =
                new BindStatus.Copy(
                        "content/sitemap.xml",
                        Sha256.ofText("generated"),
                        LocalFiles.identify(project));
        String volume =
                first.services()
                        .values()
                        .iterator()
                        .next()
                        .container()
                        .projectMounts()
                        .getFirst()
                        .source();
        state =
                new BindState(
                        first.services(),
                        Set.of(volume),
                        Set.of(volume),
                        Set.of(),
                        Map.of(
                                volume,
                                new BindStatus(false, false, false, List.of(), List.of(copy))),
                        _ -> true,
                        new StoredVersions() {
                            @Override
                            public Optional<FileIndex> findIndex(String image) {
                                return Optional.of(index);
                            }
                        });
        assertThat(plan("./site:/a").services()).isEqualTo(first.services());
        write("site/sitemap.xml", "shipped");
        assertThat(plan("./site:/a").services()).isNotEqualTo(first.services());
    }

    @Test
    void theCopiedOutputOfACommandIsAChangeOnlyOnceItIsEdited() throws IOException {
        BindPlan first = plan("./backups:/a");
        write("backups/day/dump", "rows");
        var copy =
                new BindStatus.Copy(
                        "content/day/dump", Sha256.ofText("rows"), LocalFiles.identify(project));
        var statuses =
                Map.of(
                        "shop_bind-data-backups",
                        new BindStatus(false, false, false, List.of(), List.of(copy)));
        state =
                new BindState(
                        first.services(),
                        statuses.keySet(),
                        statuses.keySet(),
                        Set.of(),
                        statuses,
                        _ -> true,
                        StoredVersions.NONE);
        assertThat(plan("./backups:/a").services()).isEqualTo(first.services());
        new Dumps(temporary.resolve("state/belt/dumps"))
                .remember(List.of(project.resolve("backups/day/dump").toRealPath()));
        assertThat(plan("./backups:/a").services()).isEqualTo(first.services());
        Path added = write("backups/restore.sh", "true");
        assertThat(entries(plan("./backups:/a")))
                .extracting(TarEntry::name)
                .containsExactly("content", "content/day", "content/restore.sh");
        Files.delete(added);
        write("backups/day/dump", "edited");
        assertThat(plan("./backups:/a").services()).isNotEqualTo(first.services());
    }

    @Test
    void cleaningTheCheckoutKeepsTheIgnoredFilesOfAWritableMount() throws Exception {
        Needs.program("git", "git");
        assertThat(
                        new ProcessBuilder("git", "init", "-q")
                                .directory(project.toFile())
                                .start()
                                .waitFor())
                .isZero();
        write(".gitignore", "uploads/");
        write("app/uploads/2026/photo", "x");
        Path code = write("app/code", "x");
        BindPlan first = plan("./app:/app");
        FileIndex index = Objects.requireNonNull(first.sources().getFirst().content()).index();
        deployed(first, true);
        state =
                new BindState(
                        state.services(),
                        state.volumes(),
                        state.populated(),
                        Set.of(),
                        state.statuses(),
                        _ -> true,
                        new StoredVersions() {
                            @Override
                            public Optional<FileIndex> findIndex(String image) {
                                return Optional.of(index);
                            }
                        });
        Files.move(project.resolve("app/uploads"), temporary.resolve("trash"));
        assertThat(plan("./app:/app").services()).isEqualTo(first.services());
        Files.delete(code);
        assertThat(
                        Objects.requireNonNull(plan("./app:/app").sources().getFirst().content())
                                .index()
                                .entries())
                .extracting(FileIndex.Entry::name)
                .contains("content/uploads/2026/photo")
                .doesNotContain("content/code");
    }
}
