package belt.control.image;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.ImageMessage;
import belt.api.Message;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.dispatcher.NodeLink;
import belt.control.project.PreviewCluster;
import belt.control.slot.ImagePreparer;
import belt.core.Secret;
import belt.model.Availability;
import belt.model.ImageSummary;
import belt.model.Location;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.state.ProjectPreview;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import belt.store.Action;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageRoutingTest {
    private static final String ONE = "sha256:" + "1".repeat(64);
    private static final String TWO = "sha256:" + "2".repeat(64);
    private static final String THREE = "sha256:" + "3".repeat(64);

    private final SteppedCluster cluster = new SteppedCluster();
    private final ImageRouting routing = new ImageRouting(cluster.clock);

    private final class Member implements NodeLink {
        final List<Message> got = new ArrayList<>();
        final NodeId id;

        Member(Role role, String site) {
            Node node = Specs.withEveryFeature(Specs.node("node" + cluster.alive.size()));
            id =
                    cluster.join(
                                    new Node(
                                            node.id(),
                                            0,
                                            node.meta(),
                                            new NodeSpec("", Map.of(), role, Availability.ACTIVE),
                                            role,
                                            node.membership(),
                                            node.description()
                                                    .withLink(new Location(site, ""), 1500),
                                            node.status(),
                                            null))
                            .id();
            has();
        }

        Member has(ImageSummary... images) {
            tell(new ImageMessage.ImageReport("host", 7947, List.of(images), List.of(), Map.of()));
            return this;
        }

        Member hasCopy() {
            tell(
                    new ImageMessage.ImageReport(
                            "host", 7947, List.of(), List.of(), Map.of(ONE, TWO)));
            return this;
        }

        /// As for a task that it will soon get.
        void prepare() {
            routing.prepare(id, ServiceSpec.ofImage("web", "web@" + ONE), _ -> {});
            got.removeIf(ImageMessage.PrepareImages.class::isInstance);
        }

        List<String> foreign(@Nullable NodeId reader) {
            tell(
                    new ImageMessage.ListImages(
                            1,
                            "-",
                            new ImageMessage.AccessCheck(reader, List.of(ONE, TWO, THREE))));
            return ((ImageMessage.ImageList) got.removeLast()).foreign();
        }

        ImageMessage.ImageSource findCopy() {
            prepare();
            tell(new ImageMessage.FindImage(1, ONE, List.of(), false, true));
            return (ImageMessage.ImageSource) got.removeLast();
        }

        void tell(ImageMessage.ToLeader message) {
            withView(view -> routing.received(view, this, message));
        }

        ImageMessage.ImageSource find(boolean managersOnly, NodeId... failed) {
            prepare();
            tell(new ImageMessage.FindImage(1, ONE, List.of(failed), managersOnly, false));
            return (ImageMessage.ImageSource) got.removeLast();
        }

        @Override
        public NodeId nodeId() {
            return id;
        }

        @Override
        public String remoteAddress() {
            return "host";
        }

        @Override
        public void send(Message message) {
            got.add(message);
        }

        @Override
        public void close() {}
    }

    private void withView(Consumer<View> work) {
        cluster.store.read(view -> {
            work.accept(view);
            return true;
        });
    }

    private Member manager() {
        return new Member(Role.MANAGER, "");
    }

    private Member worker() {
        return new Member(Role.WORKER, "");
    }

    private ImageSummary image(String digest, String... tags) {
        cluster.clock.advance(Duration.ofSeconds(1));
        return new ImageSummary(
                digest,
                Stream.of(tags)
                        .map(tag ->
                                new ImageSummary.Tag(
                                        "belt.internal/" + tag, cluster.clock.instant()))
                        .toList(),
                "amd64",
                1);
    }

    @Test
    void aPreviewTakesOnlyTheBuildsAlongThatNothingElseHas() {
        String tag = ":" + "a".repeat(ClusterImage.BUILD_TAG_DIGITS);
        String old = "sha256:" + "4".repeat(64);
        ImageSummary earlier = image(old, "old_web" + tag);
        cluster.clock.advance(Duration.ofMinutes(1));
        ProjectPreview ready = PreviewCluster.ready("pr", cluster.clock.instant());
        ImageSummary shared = image(TWO, "pr_api" + tag, "shop_api" + tag);
        ImageSummary pushed = image(THREE, "pr_db:1");
        Member manager = manager().has(image(ONE, "pr_web" + tag), shared, pushed, earlier);
        Member worker = worker().has(image(ONE), image(TWO));
        Instant ended = cluster.clock.instant();
        ProjectPreview preview =
                ready.withHoldings(
                                ready.holdings()
                                        .adding(
                                                List.of(),
                                                List.of(),
                                                List.of("belt.internal/old_web" + tag + "@" + old)))
                        .ending(ended);

        assertThat(cluster.store.<Boolean>read(view -> routing.drop(view, preview))).isFalse();
        Function<Message, String> summary =
                message ->
                        message instanceof ImageMessage.DropImage drop
                                ? drop.digest() + drop.names() + drop.addedBefore()
                                : "";
        assertThat(manager.got)
                .map(summary)
                .containsExactlyInAnyOrder(
                        ONE + List.of("belt.internal/pr_web" + tag) + ended,
                        TWO + List.of("belt.internal/pr_api" + tag) + "null");
        assertThat(worker.got).map(summary).containsExactly(ONE + "[]" + ended);

        manager.has(image(TWO, "shop_api" + tag), pushed, earlier);
        worker.has(image(TWO));
        assertThat(cluster.store.<Boolean>read(view -> routing.drop(view, preview))).isTrue();
    }

    @Test
    void oneNodePullsARegistryImageAndTheOthersWaitForItsCopy() {
        Member first = worker();
        List<Member> others = Stream.generate(this::worker).limit(20).toList();
        assertThat(first.findCopy().share()).isTrue();
        assertThat(others).allMatch(each -> each.findCopy().later());

        first.hasCopy();
        assertThat(others.getFirst().findCopy())
                .isEqualTo(
                        new ImageMessage.ImageSource(1, first.id, "host", 7947, false, TWO, false));
    }

    @Test
    void aSingleNodeStoresNoCopy() {
        assertThat(manager().findCopy().share()).isFalse();
    }

    @Test
    void nodesStopWaitingForPullsThatHangOrFail() {
        Member first = worker();
        Member second = worker();
        first.findCopy();
        cluster.clock.advance(ImageRouting.PULL_TURN);
        assertThat(second.findCopy().later()).isFalse();
        assertThat(worker().findCopy().later()).isTrue();

        first.has();
        second.has();
        assertThat(List.of(worker(), worker())).noneMatch(each -> each.findCopy().later());
    }

    @Test
    void aManagerAndNoOtherWorkerKeepsTheImageOfASingleReplica() {
        Member runner = worker();
        cluster.lead();
        Secret login = Secret.of("login");
        cluster.create(
                Specs.withImage(Specs.replicated("web", 1), "web@" + ONE).withRegistryAuth(login));
        cluster.settle();
        List<Member> others = Stream.generate(this::worker).limit(9).toList();
        withView(routing::replicate);
        assertThat(((ImageMessage.KeepCopy) runner.got.getFirst()).login()).isEqualTo(login);
        assertThat(others).allMatch(each -> each.got.isEmpty());

        runner.hasCopy();
        Member former = others.getFirst().hasCopy();
        Member manager = manager();
        withView(routing::replicate);
        withView(routing::replicate);
        assertThat(others).allMatch(each -> each.got.isEmpty());
        assertThat(manager.got).singleElement().isInstanceOf(ImageMessage.KeepCopy.class);
        assertThat(former.foreign(null)).containsExactly(ONE);
        routing.disconnected(runner);
        assertThat(former.foreign(null)).as("the last copy").isEmpty();
    }

    @Test
    void aWorkerGetsOnlyTheImagesOfItsTasks() {
        Member runner = worker();
        cluster.lead();
        cluster.create(Specs.withImage(Specs.replicated("web", 1), "belt.internal/web@" + ONE));
        cluster.create(Specs.withImage(Specs.replicated("db", 1), "belt.internal/db:2"));
        cluster.settle();
        Member manager = manager().has(image(ONE), image(TWO, "db:2"), image(THREE));
        Member other = worker().has(image(THREE, "db:2"));
        assertThat(manager.foreign(runner.id)).containsExactly(THREE);
        assertThat(manager.foreign(other.id)).containsExactly(ONE, TWO, THREE);
        assertThat(runner.foreign(manager.id)).isEmpty();

        other.tell(new ImageMessage.FindImage(1, ONE, List.of(), false, false));
        assertThat(other.got.removeLast())
                .isEqualTo(new ImageMessage.ImageSource(1, null, "", 0, false, "", false));
    }

    @Test
    void onlyManagersLendImagesAndLoansEnd() {
        Member manager = manager();
        Member builder = worker();
        builder.tell(new ImageMessage.LendImage(builder.id, ONE));
        manager.tell(new ImageMessage.LendImage(builder.id, TWO));
        assertThat(manager.foreign(builder.id)).containsExactly(ONE, THREE);

        cluster.clock.advance(ImageAccess.LOAN);
        withView(routing::replicate);
        assertThat(manager.foreign(builder.id)).contains(TWO);
    }

    @Test
    void aWorkerKeepsAForeignImageUntilAManagerHasIt() {
        Member manager = manager().has(image(ONE));
        Member former = worker().has(image(ONE), image(TWO));
        worker().has(image(TWO));
        cluster.create(Specs.withImage(Specs.replicated("web", 0), "belt.internal/web@" + TWO));
        assertThat(former.foreign(null)).containsExactly(ONE);

        withView(routing::replicate);
        manager.has(image(ONE), ((ImageMessage.KeepImage) manager.got.removeLast()).image());
        assertThat(former.foreign(null)).containsExactly(ONE, TWO);
        assertThat(manager.foreign(null)).isEmpty();
    }

    @Test
    void slotsOnOneNodeShareAnOrderUntilItIsAnswered() {
        Member node = worker();
        var results = new ArrayList<ImagePreparer.Result>();
        routing.prepare(node.id, Specs.replicated("web", 2), results::add);
        routing.prepare(node.id, Specs.replicated("web", 2), results::add);
        assertThat(node.got).hasSize(1);

        var order = (ImageMessage.Order) node.got.removeLast();
        node.tell(new ImageMessage.OrderResult(order.number(), "denied", false));
        assertThat(results).hasSize(2).containsOnly(new ImagePreparer.Result.Failed("denied"));

        routing.prepare(node.id, Specs.replicated("web", 2), results::add);
        assertThat(node.got).hasSize(1);
    }

    @Test
    void anOrderEndsWithItsSession() {
        Member node = worker();
        var results = new ArrayList<ImagePreparer.Result>();
        routing.prepare(node.id, Specs.replicated("web", 1), results::add);
        assertThat(results).isEmpty();
        routing.disconnected(node);
        assertThat(results).containsExactly(new ImagePreparer.Result.Unanswered());
    }

    @ParameterizedTest
    @CsvSource({"20, 5", "300, 9"})
    void copiesDoubleWithEachRoundAndNoNodeSendsMoreThanFour(int count, int mostRounds) {
        ImageSummary image = image(ONE);
        manager().has(image);
        var waiting = new ArrayList<>(Stream.generate(this::worker).limit(count).toList());
        var sent = new HashMap<NodeId, Integer>();
        for (int round = 0; round < mostRounds; round++) {
            var served = new ArrayList<Member>();
            for (Member each : waiting) {
                ImageMessage.ImageSource source = each.find(false);
                if (source.node() == null) {
                    assertThat(source.later()).isTrue();
                } else {
                    sent.merge(source.node(), 1, Integer::sum);
                    served.add(each);
                }
            }
            served.forEach(each -> each.has(image));
            waiting.removeAll(served);
        }
        assertThat(waiting).isEmpty();
        assertThat(Collections.max(sent.values())).isEqualTo(4);
    }

    @Test
    void aSlowReceiverHoldsItsSourceForOneTurn() {
        Member source = manager().has(image(ONE));
        assertThat(worker().find(false).node()).isEqualTo(source.id);
        Member next = worker();
        assertThat(next.find(false).node()).isNull();
        cluster.clock.advance(ImageRouting.TURN);
        assertThat(next.find(false).node()).isEqualTo(source.id);
    }

    @Test
    void nodesThatReachNoWorkerGetEveryCopyFromAManager() {
        Member source = manager().has(image(ONE));
        for (int i = 0; i < 10; i++) {
            Member walled = i % 2 == 0 ? worker() : new Member(Role.WORKER, "site" + i);
            assertThat(walled.find(i % 2 == 0).node()).isEqualTo(source.id);
            walled.has(image(ONE));
        }
    }

    @Test
    void thereIsNoSourceOnceAllHaveFailedOrGone() {
        Member failed = manager().has(image(ONE));
        routing.disconnected(worker().has(image(ONE)));
        assertThat(worker().find(false, failed.id))
                .isEqualTo(new ImageMessage.ImageSource(1, null, "", 0, false, "", false));
    }

    @Test
    void aNameIsTheLatestThatAManagerGave() {
        Member asking = manager().has(image(ONE, "shop:1"));
        manager().has(image(TWO, "shop:1"));
        worker().has(image(THREE, "shop:1"));
        asking.tell(new ImageMessage.ListImages(1, "belt.internal/shop:1"));
        assertThat(((ImageMessage.ImageList) asking.got.removeLast()).images())
                .extracting(each -> each.image().digest())
                .containsExactly(TWO);
    }

    @Test
    void thePresentAndThePreviousSpecKeepTheirImagesOnManagers() {
        Member holder =
                manager().has(image(ONE, "shop:1"), image(TWO, "shop:2"), image(THREE, "shop:3"));
        Member other = manager();
        List<Member> workers = List.of(worker(), worker(), worker());
        ServiceSpec spec = Specs.replicated("shop", 1);
        ServiceId shop = cluster.create(Specs.withImage(spec, "belt.internal/shop@" + ONE));
        cluster.update(shop, Specs.withImage(spec, "belt.internal/shop@" + TWO));
        cluster.update(shop, Specs.withImage(spec, "nginx:1"));
        assertThat(used(workers.getFirst())).contains("nginx:1", TWO, THREE).doesNotContain(ONE);
        cluster.clock.advance(ImageCatalog.FRESH);
        assertThat(used(workers.getFirst())).contains("nginx:1", TWO).doesNotContain(ONE, THREE);

        withView(routing::replicate);
        withView(routing::replicate);
        assertThat(holder.got).isEmpty();
        assertThat(other.got)
                .extracting(each -> ((ImageMessage.KeepImage) each).image().digest())
                .containsExactly(TWO);
        assertThat(workers).allMatch(each -> each.got.isEmpty());
    }

    @Test
    void aRetainedReleaseKeepsItsImages() {
        manager().has(image(ONE), image(TWO));
        var release =
                new Release(
                        List.of(ServiceSpec.ofImage("shop_web", "belt.internal/shop@" + ONE)),
                        List.of(),
                        List.of(),
                        List.of(),
                        "d1",
                        List.of(),
                        List.of(),
                        0);
        var releases =
                new StackReleases(List.of(release), "d1", true, List.of(), List.of(), List.of());
        cluster.propose(new Action.PutResource(StackReleases.KIND.encode("shop", releases), 0));
        assertThat(used(worker())).contains(ONE).doesNotContain(TWO);
    }

    private static List<String> used(Member node) {
        node.tell(new ImageMessage.ListUsedImages(1));
        return ((ImageMessage.UsedImages) node.got.removeLast()).references();
    }

    @Test
    void managersKeepPushedImagesThatNoServiceUses() {
        Member manager =
                manager()
                        .has(
                                image(ONE, "shop:1"),
                                image(TWO, "shop_web:0123456789abcdef"),
                                image(THREE));
        cluster.clock.advance(Duration.ofDays(1));
        manager.tell(new ImageMessage.ListUsedImages(1));
        assertThat(manager.got.getLast()).isEqualTo(new ImageMessage.UsedImages(1, List.of(ONE)));
    }
}
