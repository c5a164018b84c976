package belt.agent.bind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.RandomId;
import belt.core.Sha256;
import belt.core.codec.RecordCodec;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.model.BindStatus;
import belt.model.FileConflict;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.Shipment;
import belt.model.image.FileIndex;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectVolumeTest {
    private static final String SQLITE = "SQLite format 3\0";

    @TempDir private Path folder;
    private Path data;
    private Path content;
    private FakeLayers layers;

    @BeforeEach
    void createVolume() throws IOException {
        data = Files.createDirectory(folder.resolve("_data"));
        content = data.resolve("content");
        layers =
                new FakeLayers(
                        (int) Files.getAttribute(data, "unix:uid"),
                        (int) Files.getAttribute(data, "unix:gid"));
    }

    private void start(String service, String image, boolean seedOnly) throws Exception {
        new ProjectVolume(data, layers, InstantSource.fixed(Instant.EPOCH))
                .provide(new ProjectMount("v", image, seedOnly), new FileUser(service, 1, false));
    }

    /// The record as belt 0.3.0 declares it.
    record WithoutHistory(
            String image,
            List<TreeEntry> entries,
            List<TreeEntry> pending,
            List<Shipped.Started> services,
            String origin,
            boolean temporary,
            long revision) {}

    @Test
    void aRecordWithoutAHistoryStillTellsWhichFilesWereShipped() throws Exception {
        start("web", layers.add("", "/kept=1", "/dropped=1"), false);
        Shipped now = ShippedFile.read(data, "v");
        Files.write(
                data.resolve(Shipped.FILE),
                RecordCodec.of(WithoutHistory.class)
                        .encode(
                                new WithoutHistory(
                                        now.image(),
                                        now.entries(),
                                        List.of(),
                                        now.services(),
                                        "",
                                        false,
                                        1)));
        Files.writeString(content.resolve("own"), "of the container");
        assertThat(ShippedFile.read(data, "shop_bind-data-db").history().seedOnly()).isTrue();
        assertThat(ShippedFile.read(data, "shop_bind-src").history().seedOnly()).isFalse();

        start("web", layers.add("", "/kept=2"), false);
        assertThat(content.toFile().list()).containsExactlyInAnyOrder("kept", "own");
        assertThat(content.resolve("kept")).hasContent("2");
    }

    @Test
    void seedsOnceAndCompletelyOrNotAtAll() throws Exception {
        String seed = layers.add("", "/a=1", "/b=2");
        var broken =
                new ProjectVolume(
                        data,
                        (image, layer) ->
                                new ByteArrayInputStream(
                                        layers.open(image, layer).readNBytes(1600)),
                        Clock.systemUTC());
        assertThatThrownBy(() ->
                        broken.provide(
                                new ProjectMount("v", seed, true), new FileUser("db", 1, false)))
                .isInstanceOf(IOException.class);
        assertThat(data).isEmptyDirectory();
        Files.createDirectories(folder.resolve("belt-staging/content/leftover"));
        start("db", seed, true);
        Files.delete(content.resolve("a"));
        Files.delete(content.resolve("b"));
        start("db", layers.add("", "/a=3"), true);
        assertThat(content).isEmptyDirectory();
    }

    @Test
    void updatesAndRollsBackWithoutLosingWrites() throws Exception {
        String first =
                layers.add(
                        "",
                        "/page=1",
                        "/state=1",
                        "/both=1",
                        "/app.db=1",
                        "/old",
                        "/old/gone=1",
                        "/old/edited=1");
        start("web", first, false);
        for (String file : List.of("state", "both", "app.db", "old/edited", "upload")) {
            Files.writeString(content.resolve(file), "written");
        }
        start(
                "web",
                layers.add("", "/page=2", "/state=1", "/both=2", "/app.db=2", "/app.db-wal=2"),
                false);
        assertThat(content.resolve("page")).hasContent("2");
        assertThat(content.resolve("both")).hasContent("written");
        assertThat(ConflictFile.read(data))
                .containsExactly(
                        new FileConflict("content/app.db", ""),
                        new FileConflict("content/both", ""));
        assertThat(content.resolve("old/gone")).doesNotExist();
        assertThat(content.resolve("app.db-wal")).doesNotExist();
        assertThat(List.of("state", "app.db", "old/edited", "upload"))
                .allSatisfy(file -> assertThat(content.resolve(file)).hasContent("written"));
        start("web", first, false);
        assertThat(content.resolve("page")).hasContent("1");
        assertThat(content.resolve("both")).hasContent("written");
        assertThat(ConflictFile.read(data))
                .containsExactly(new FileConflict("content/old/edited", ""));
        assertThat(content.resolve("upload")).hasContent("written");
    }

    @Test
    void aRestartDoesNotUndoTheUpdateOfAnotherService() throws Exception {
        String first = layers.add("=1");
        start("worker", first, false);
        start("web", layers.add("=2"), false);
        start("worker", first, false);
        assertThat(content).hasContent("2");
    }

    @Test
    void rollsBackAnInterruptedUpdate() throws Exception {
        String first = layers.add("", "/a=1", "/b=1", "/z=1");
        start("web", first, false);
        Files.writeString(content.resolve("z"), "written");
        Files.writeString(data.resolve("replaced"), "makes the update fail at z");
        assertThatThrownBy(() -> startAsFiles(layers.add("", "/a=2", "/c=2", "/z=2")))
                .isInstanceOf(IOException.class);
        assertThat(content.resolve("a")).hasContent("2");
        start("web", first, false);
        assertThat(content.resolve("a")).hasContent("1");
        assertThat(content.resolve("b")).hasContent("1");
        assertThat(content.resolve("c")).doesNotExist();
        assertThat(content.resolve("z")).hasContent("written");
    }

    @Test
    void neverWritesThroughALink() throws Exception {
        Path outside = Files.createDirectory(folder.resolve("outside"));
        assertThatThrownBy(() -> start("web", layers.add("", "/dir>" + outside, "/dir/a=1"), false))
                .isInstanceOf(IOException.class);
        start("web", "", true);
        Files.createSymbolicLink(content.resolve("dir"), outside);
        start("web", layers.add("", "/dir", "/dir/a=1"), false);
        assertThat(content.resolve("dir")).isSymbolicLink();
        startAsFiles(layers.add("", "/dir", "/dir/a=1"));
        assertThat(content.resolve("dir/a")).hasContent("1");
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void neverMovesAReplacedFileThroughALink() throws Exception {
        Path outside = Files.createDirectory(folder.resolve("outside"));
        start("web", layers.add("", "/a=1"), false);
        Files.writeString(content.resolve("a"), "written");
        Files.createSymbolicLink(data.resolve("replaced"), outside);

        assertThatThrownBy(() -> startAsFiles(layers.add("", "/a=2")))
                .isInstanceOf(IOException.class);
        assertThat(outside).isEmptyDirectory();
        assertThat(content.resolve("a")).hasContent("written");
    }

    @Test
    void olderEnginesDoNotBindALink() throws Exception {
        start("web", layers.add("", "/dir", "/link>dir"), false);
        Mount mount =
                Mount.of("volume", "v", "/a", false)
                        .withVolume(
                                new Mount.VolumeOptions(
                                        true, Map.of(), "", Map.of(), "content/link"));

        assertThatThrownBy(() -> ProjectFiles.asBind(mount, data))
                .hasMessageContaining("content/link contains a symbolic link");
    }

    @Test
    void keepsDeletedFilesForAMonth() throws Exception {
        start("web", layers.add("", "/uploads", "/uploads/photo=1"), false);
        start("web", layers.add("", "/a=1"), false);
        start("web", layers.add("", "/a=2"), false);
        assertThat(content.resolve("uploads")).doesNotExist();
        assertThat(data.resolve("removed/" + Instant.EPOCH + "/content/uploads/photo"))
                .hasContent("1");

        new ProjectVolume(
                        data, layers, InstantSource.fixed(Instant.EPOCH.plus(Duration.ofDays(31))))
                .provide(
                        new ProjectMount("v", layers.add("", "/a=3"), false),
                        new FileUser("web", 1, false));
        assertThat(data.resolve("removed")).isEmptyDirectory();
    }

    @Test
    void aDatabaseFileIsReplacedWithItsLogOrNotAtAll() throws Exception {
        startAsFiles(
                layers.add(
                        "", "/live=" + SQLITE, "/lookup=" + SQLITE, "/lookup-wal=1", "/zone.db=1"));
        Files.writeString(content.resolve("live-wal"), "commits");
        startAsFiles(layers.add("", "/live=" + SQLITE + 2, "/lookup=" + SQLITE + 2, "/zone.db=2"));

        assertThat(content.resolve("live")).hasContent(SQLITE);
        assertThat(content.resolve("lookup")).hasContent(SQLITE + 2);
        assertThat(content.resolve("lookup-wal")).doesNotExist();
        assertThat(content.resolve("zone.db")).hasContent("2");
        assertThat(ConflictFile.read(data)).containsExactly(new FileConflict("content/live", ""));
    }

    @Test
    void nothingIsMixedIntoADatabaseDirectory() throws Exception {
        start("web", layers.add("", "/CURRENT=1", "/live"), false);
        Files.writeString(content.resolve("live/PG_VERSION"), "17");
        start(
                "web",
                layers.add(
                        "",
                        "/CURRENT=2",
                        "/live",
                        "/live/table=1",
                        "/new",
                        "/new/PG_VERSION=17",
                        "/new/table=1"),
                false);

        assertThat(content.resolve("live/table")).doesNotExist();
        assertThat(content.resolve("new/table")).exists();
        assertThat(content.resolve("CURRENT")).hasContent("2");
    }

    private static ProjectMount from(String checkout, String image) {
        return new ProjectMount("shop_bind-data-app", image, false, "/" + checkout)
                .withShipment(new Shipment(RandomId.next(), "shop", checkout));
    }

    private void deploy(String service, long revision, ProjectMount mount) throws Exception {
        new ProjectVolume(data, layers, Clock.systemUTC())
                .provide(mount, new FileUser(service, revision, false));
    }

    @Test
    void onlyTheCheckoutThatShippedAFileOrARollbackRemovesIt() throws Exception {
        String code = layers.add("", "/code=1");
        deploy("web", 1, from("ci", code));
        deploy("web", 2, from("laptop", layers.add("", "/code=1", "/photo=1")));
        ProjectMount release = from("ci", code);
        deploy("web", 3, release);
        assertThat(content.resolve("photo")).exists();

        deploy("web", 4, from("other", layers.add("", "/code=2", "/faulty=1")));
        deploy("web", 5, release);
        assertThat(content.toFile().list()).containsExactlyInAnyOrder("code", "photo");

        deploy("web", 6, from("laptop", code));
        assertThat(content.resolve("photo")).doesNotExist();
    }

    @Test
    void neitherAnOldReplicaNorAnOldScheduledJobRevertsTheFiles() throws Exception {
        ProjectMount first = from("laptop", layers.add("=1"));
        deploy("web", 1, first);
        deploy("web", 2, from("laptop", layers.add("=2")));
        deploy("web", 1, first);
        deploy("nightly", 0, first);

        assertThat(content).hasContent("2");
    }

    public record OlderRecord(String image, List<TreeEntry> entries) {}

    @Test
    void aStaleCopyDoesNotLeakIntoRestoredDataOfAnOlderVersion() throws Exception {
        Files.writeString(Files.createDirectory(content).resolve("orders"), "current");
        Files.write(
                data.resolve("shipped"),
                RecordCodec.of(OlderRecord.class).encode(new OlderRecord("seed", List.of())));
        deploy("web", 1, from("laptop", layers.add("", "/orders=old", "/stale=1")));
        deploy("web", 2, from("laptop", layers.add("", "/new=1", "/orders=old", "/stale=1")));

        assertThat(content.toFile().list()).containsExactlyInAnyOrder("new", "orders");
        assertThat(content.resolve("orders")).hasContent("current");
    }

    @Test
    void aFileIsReplaceableUntilAContainerWritesToIt() throws Exception {
        ProjectMount mount = from("laptop", layers.add("=1"));
        deploy("web", 1, mount);
        var statuses = new BindStatuses();
        assertThat(statuses.find(mount.source(), data).orElseThrow().isReplaceable()).isTrue();
        assertThat(statuses.hasNewWrites()).isFalse();

        Files.writeString(content, "2");
        assertThat(statuses.hasNewWrites()).isTrue();
        assertThat(statuses.find(mount.source(), data).orElseThrow().unchanged()).isFalse();
    }

    @Test
    void aNewNestedBindGetsItsMode() throws Exception {
        start("web", layers.add(""), false);
        new ProjectVolume(data, layers, Clock.systemUTC()).createIfMissing("content/cache");
        start("web", layers.add("", "/cache"), false);

        assertThat(Files.getAttribute(content.resolve("cache"), "unix:mode")).isEqualTo(040750);
    }

    @Test
    void anotherCheckoutKeepsTheOwnerThatAContainerHasSet() throws Exception {
        assumeTrue(Files.getAttribute(data, "unix:uid").equals(0), "needs root");
        start("web", layers.add("", "/a=1", "/b=1"), false);
        Files.setAttribute(content.resolve("a"), "unix:uid", 33);
        layers = new FakeLayers(1001, 1001);
        layers.add(""); // takes the name of the first version
        start("web", layers.add("", "/a=1", "/b=1"), false);

        assertThat(Files.getAttribute(content.resolve("a"), "unix:uid")).isEqualTo(33);
        assertThat(Files.getAttribute(content.resolve("b"), "unix:uid")).isEqualTo(1001);
    }

    private void start(FileUser user, String image, String origin) throws Exception {
        new ProjectVolume(data, layers, Clock.systemUTC())
                .provide(new ProjectMount("v", image, false, origin), user);
    }

    @Test
    void anOperatorsRestartRevertsTheFilesOfAJobButACrashDoesNot() throws Exception {
        String first = layers.add("=1");
        String second = layers.add("=2");
        var job = new FileUser("migrate", 0, true);
        start("web", first, false);
        start(job, second, "");
        start("web", first, false);
        assertThat(content).hasContent("2");
        start(new FileUser("web", 2, false), first, "");
        assertThat(content).hasContent("1");
        start(job, second, "");
        assertThat(content).hasContent("2");
        start("worker", second, false);
        start(new FileUser("web", 3, false), first, "");
        assertThat(content).hasContent("2");
    }

    @Test
    void appliesAChownOnlyFromTheSameCheckout() throws Exception {
        assumeTrue(Files.getAttribute(data, "unix:uid").equals(0), "needs root");
        var web = new FileUser("web", 1, false);
        start(web, layers.add("", "/a=1"), "/shop");
        Files.writeString(content.resolve("a"), "written");
        layers = new FakeLayers(33, 33);
        layers.add(""); // takes the name of the first version
        start(web, layers.add("", "/a=1"), "/shop");
        layers = new FakeLayers(1001, 1001);
        start(web, layers.add("", "/a=1"), "/other/shop");
        assertThat(Files.getAttribute(content, "unix:uid")).isEqualTo(33);
        assertThat(Files.getAttribute(content.resolve("a"), "unix:uid")).isEqualTo(33);
        assertThat(content.resolve("a")).hasContent("written");
    }

    @Test
    void aRestartRevertsTheFilesOfAJobThatARemovedServiceOnceHad() throws Exception {
        String first = layers.add("=1");
        String second = layers.add("=2");
        start("removed", second, false);
        start("web", first, false);
        start(new FileUser("migrate", 0, true), second, "");
        start(new FileUser("web", 2, false), first, "");
        assertThat(content).hasContent("1");
    }

    @Test
    void restartingAPartlyUpdatedProjectEndsWithTheNewerFiles() throws Exception {
        String first = layers.add("=1");
        String second = layers.add("=2");
        start("worker", first, false);
        start("web", second, false);
        start(new FileUser("migrate", 0, true), first, "");
        start(new FileUser("worker", 2, false), first, "");
        start(new FileUser("web", 2, false), second, "");
        assertThat(content).hasContent("2");
    }

    private void startAsFiles(String image, String... dataPaths) throws Exception {
        new ProjectVolume(data, layers, InstantSource.fixed(Instant.EPOCH))
                .provide(
                        new ProjectMount(
                                "v",
                                image,
                                false,
                                "",
                                List.of(dataPaths),
                                List.of("content"),
                                null),
                        new FileUser("web", 1, false));
    }

    @Test
    void aConflictLastsUntilThePathIsDeclaredAsFiles() throws Exception {
        start("web", layers.add("", "/dir"), false);
        Files.writeString(content.resolve("added"), "written");
        Files.writeString(content.resolve("dir/upload"), "written");
        start("web", layers.add("", "/added=1", "/dir=file"), false);
        String last = layers.add("", "/added=1", "/dir=file", "/other=1");
        start("web", last, false);
        assertThat(content.resolve("dir/upload")).hasContent("written");
        assertThat(ConflictFile.read(data))
                .containsExactly(
                        new FileConflict("content/added", ""), new FileConflict("content/dir", ""));

        startAsFiles(last);
        assertThat(content.resolve("added")).hasContent("1");
        assertThat(data.resolve(ConflictFile.read(data).getFirst().copy())).hasContent("written");
    }

    @Test
    void aPathThatBecomesDataIsLeftAloneAndANewOneIsSeededOnce() throws Exception {
        String first = layers.add("", "/data", "/data/orders=1", "/data/seed=1", "/data2=1");
        start("web", first, false);
        Files.writeString(content.resolve("data/orders"), "written");
        new ProjectVolume(data, layers, Clock.systemUTC()).createIfMissing("content/new");
        String[] paths = {"content/data", "content/new"};
        startAsFiles(
                layers.add(
                        "",
                        "/data",
                        "/data/orders=2",
                        "/data/local=2",
                        "/data2=2",
                        "/new",
                        "/new/a=2"),
                paths);
        assertThat(ConflictFile.read(data)).isEmpty();
        startAsFiles(layers.add("", "/data2=3", "/new", "/new/a=3"), paths);
        assertThat(content.resolve("data2")).hasContent("3");
        assertThat(content.resolve("new/a")).hasContent("2");
        assertThat(content.resolve("data").toFile().list())
                .containsExactlyInAnyOrder("orders", "seed");

        start("web", first, false);
        assertThat(content.resolve("data/orders")).hasContent("written");
    }

    @Test
    void aContainersFileSurvivesARollbackAfterItWasCopiedIntoTheCheckout() throws Exception {
        ProjectMount first = from("laptop", layers.add("", "/state=1"));
        deploy("web", 1, first);
        Files.writeString(content.resolve("state"), "written");
        Path upload = Files.writeString(content.resolve("upload"), "written");
        Object inode = Files.getAttribute(upload, "unix:ino");
        deploy("web", 2, from("laptop", layers.add("", "/state=written", "/upload=written")));
        deploy("web", 3, first);

        assertThat(content.resolve("state")).hasContent("written");
        assertThat(Files.getAttribute(upload, "unix:ino")).isEqualTo(inode);
    }

    @Test
    void onlyTheCheckoutThatCopiedAContainersFileCanEditIt() throws Exception {
        deploy("web", 1, from("laptop", layers.add("", "/a=1", "/b=1")));
        Files.writeString(content.resolve("a"), "written");
        Files.writeString(content.resolve("b"), "written");
        deploy("web", 2, from("laptop", layers.add("", "/a=written", "/b=written")));
        deploy("web", 3, from("laptop", layers.add("", "/a=edited", "/b=written")));
        assertThat(content.resolve("a")).hasContent("edited");

        deploy("web", 4, from("ci", layers.add("", "/a=edited", "/b=1")));
        assertThat(content.resolve("b")).hasContent("written");
    }

    @Test
    void theStartAfterARestoreRemovesNothing() throws Exception {
        ProjectMount snapshot = from("laptop", layers.add("", "/code=1", "/photo=1"));
        deploy("web", 1, snapshot);
        Shipped.markRestored(snapshot.source(), data);
        deploy("web", 2, from("laptop", layers.add("", "/code=2")));
        deploy("web", 3, from("laptop", layers.add("")));

        assertThat(content.toFile().list()).containsExactly("photo");
    }

    @Test
    void shippingToASeededVolumeKeepsWhatWasDeletedLocallyMeanwhile() throws Exception {
        start("web", layers.add("", "/photo=1"), true);
        startAsFiles(layers.add("", "/new=1"));

        assertThat(content.toFile().list()).containsExactlyInAnyOrder("new", "photo");
    }

    @Test
    void dataWithoutARecordCountsAsSeededOnce() throws Exception {
        Files.writeString(content, "adopted");
        start("web", "", true);

        assertThat(new BindStatuses().find("shop_bind-data-a", data).orElseThrow().seedOnly())
                .isTrue();
    }

    @Test
    void theDifferencesOfAnEarlierAdoptionAreNoLostEdits() throws Exception {
        var statuses = new BindStatuses();
        Files.writeString(Files.createDirectory(content).resolve("state"), "adopted");
        start("web", layers.add("", "/state=1"), false);
        // as version 0.4.0 recorded them
        ConflictFile.write(data, List.of(new FileConflict("content/state", "")));
        assertThat(statuses.conflicts("shop_bind-data-a", data))
                .isNotEmpty()
                .noneMatch(FileConflict::isLostEdit);

        start("web", layers.add("", "/state=2"), false);
        assertThat(statuses.conflicts("shop_bind-data-a", data))
                .singleElement()
                .matches(FileConflict::isLostEdit);
    }

    @Test
    void anAdoptedDatabaseConflictsOnlyIfTheCheckoutEditsIt() throws Exception {
        Path database = Files.createDirectory(content).resolve("app.db");
        Files.writeString(database, SQLITE + "adopted");
        start("web", layers.add("", "/app.db=" + SQLITE + "adopted", "/page=1"), false);

        start("web", layers.add("", "/app.db=" + SQLITE + "adopted", "/page=2"), false);
        assertThat(ConflictFile.read(data)).isEmpty();
        Files.writeString(database, SQLITE + "used");
        start("web", layers.add("", "/app.db=" + SQLITE + "adopted", "/page=3"), false);
        assertThat(ConflictFile.read(data)).isEmpty();
        start("web", layers.add("", "/app.db=" + SQLITE + "edited", "/page=3"), false);

        assertThat(ConflictFile.read(data)).singleElement().matches(FileConflict::isLostEdit);
        assertThat(database).hasContent(SQLITE + "used");
    }

    @Test
    void reportsTheRemovalOfManyFiles() throws Exception {
        start("web", layers.add(" /a= /b= /c= /d= /e= /f= /g= /h= /i= /j=".split(" ")), false);
        start("web", layers.add(""), false);

        assertThat(ConflictFile.read(data)).singleElement().matches(FileConflict::isRemoval);
    }

    @Test
    void theOutputOfACommandCanBeEditedButItsUnchangedCopyIsNeverApplied() throws Exception {
        ProjectMount first = from("laptop", layers.add("", "/backup=", "/code=1"));
        deploy("web", 1, first);
        Files.writeString(content.resolve("backup"), "dump");
        Files.writeString(content.resolve("rotated"), "dump");
        Files.writeString(content.resolve("live"), SQLITE);
        Files.createFile(Files.createDirectory(content.resolve("pg")).resolve("PG_VERSION"));
        assertThat(CommandOutputs.scan(data, "content", Instant.EPOCH))
                .extracting(file -> file.name() + " " + file.database())
                .containsExactlyInAnyOrder("backup false", "rotated false", "live true");
        List<BindStatus.Copy> copies =
                Stream.of("backup", "rotated")
                        .map(name ->
                                new BindStatus.Copy(
                                        "content/" + name, Sha256.ofText("dump"), "laptop"))
                        .toList();
        CommandOutputs.addToBase(first.source(), data, copies);
        assertThat(new BindStatuses().find(first.source(), data).orElseThrow().copies())
                .isEqualTo(copies);

        Files.delete(content.resolve("rotated"));
        deploy("web", 2, from("ci", layers.add("", "/backup=", "/code=2")));
        assertThat(content.resolve("backup")).hasContent("dump");
        assertThat(ConflictFile.read(data)).isNotEmpty().noneMatch(FileConflict::isLostEdit);
        deploy("web", 3, from("ci", layers.add("", "/backup=theirs", "/code=2")));
        assertThat(ConflictFile.read(data)).singleElement().matches(FileConflict::isLostEdit);
        deploy("web", 4, from("laptop", layers.add("", "/backup=edited", "/rotated=dump")));
        assertThat(content.resolve("backup")).hasContent("edited");
        assertThat(content.resolve("rotated")).doesNotExist();
    }

    @Test
    void anUpdateReadsOnlyThePacksThatHaveChanged() throws Exception {
        var read = new ArrayList<String>();
        for (String text : List.of("first", "second")) {
            var entries = new ArrayList<FileIndex.Entry>();
            var tar = new TarInput(layers.open(layers.add("", "/a=large", "/b=" + text), 0));
            for (Optional<TarEntry> next = tar.next(); next.isPresent(); next = tar.next()) {
                // Each file is a pack, named by its content.
                String pack = new String(tar.readAllBytes(), StandardCharsets.UTF_8);
                entries.add(new FileIndex.Entry(next.get(), Sha256.ofText(pack), pack, 0, ""));
            }
            var index = new FileIndex(entries);
            Layers packed =
                    (_, layer) -> {
                        if (layer == 0) {
                            return new ByteArrayInputStream(index.encode());
                        }
                        read.add(index.packs().get(layer - 1));
                        return new ByteArrayInputStream(
                                read.getLast().getBytes(StandardCharsets.UTF_8));
                    };
            new ProjectVolume(data, packed, Clock.systemUTC())
                    .provide(
                            from("laptop", "belt.internal/packed/a:" + text),
                            new FileUser("web", 1, false));
            assertThat(content.resolve("a")).hasContent("large");
            assertThat(content.resolve("b")).hasContent(text);
        }
        assertThat(read).containsExactly("large", "first", "second");
    }

    @Test
    void anOutdatedCheckoutIsNoEditOfAFileThatAnOlderVersionCopiedBack() throws Exception {
        ProjectMount first = from("laptop", layers.add("", "/lock=old", "/code=1"));
        deploy("web", 1, first);
        Files.writeString(content.resolve("lock"), "new");
        CommandOutputs.addToBase(
                first.source(),
                data,
                List.of(new BindStatus.Copy("content/lock", Sha256.ofText("new"), "laptop")));
        Shipped stored = ShippedFile.read(data, first.source());
        ShipmentHistory history = stored.history();
        stored.withHistory(
                        new ShipmentHistory(
                                false,
                                history.versions(),
                                history.listings(),
                                history.users(),
                                history.copiedBack(),
                                List.of()))
                .write(data);

        deploy("web", 2, from("ci", layers.add("", "/lock=old", "/code=2")));
        assertThat(ConflictFile.read(data)).isNotEmpty().noneMatch(FileConflict::isLostEdit);
        deploy("web", 3, from("ci", layers.add("", "/lock=edited", "/code=2")));
        assertThat(new BindStatuses().conflicts(first.source(), data))
                .singleElement()
                .matches(FileConflict::isLostEdit);
        assertThat(content.resolve("lock")).hasContent("new");
    }
}
