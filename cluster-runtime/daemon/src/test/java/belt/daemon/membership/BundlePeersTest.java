package belt.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BundlePeersTest {
    private static final String DIGEST = "d1";

    private Instant now = Instant.EPOCH;
    private final BundlePeers peers = new BundlePeers(() -> now);

    private void sendOwnCopies() {
        for (int i = 0; i < BundlePeers.OWN_COPIES; i++) {
            assertThat(peers.next(DIGEST, "first" + i, Set.of())).isEqualTo(new BundlePeers.Self());
        }
    }

    @Test
    void onlyMachinesThatHaveJoinedPassItOn() {
        sendOwnCopies();
        assertThat(peers.next(DIGEST, "next", Set.of("other"))).isEqualTo(new BundlePeers.Nobody());
        assertThat(peers.next(DIGEST, "next", Set.of("other", "first3")))
                .isEqualTo(new BundlePeers.Peer("first3"));
        assertThat(peers.next(DIGEST, "first3", Set.of("first3")))
                .as("the one that asks")
                .isEqualTo(new BundlePeers.Nobody());
    }

    @Test
    void aManagerSendsItAgainWhenTheFilesAreGone() {
        sendOwnCopies();
        now = now.plusSeconds(3600);
        assertThat(peers.next(DIGEST, "late", Set.of("first1"))).isEqualTo(new BundlePeers.Self());
    }

    /// Three thousand machines boot at once; each that has the bundle joins a round later and serves four at a time.
    @Test
    void threeThousandMachinesCostEightCopies() {
        long seed = 12;
        var random = new Random(seed);
        List<String> waiting = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            waiting.add("w" + i);
        }
        Set<String> members = new HashSet<>();
        int own = 0;
        int rounds = 0;
        while (!waiting.isEmpty()) {
            rounds++;
            Collections.shuffle(waiting, random);
            Map<String, Integer> served = new HashMap<>();
            List<String> received = new ArrayList<>();
            for (String host : waiting) {
                switch (peers.next(DIGEST, host, members)) {
                    case BundlePeers.Self() -> {
                        own++;
                        received.add(host);
                    }
                    case BundlePeers.Peer(var peer) -> {
                        if (served.merge(peer, 1, Integer::sum) <= 4) {
                            received.add(host);
                        }
                    }
                    case BundlePeers.Nobody() -> {}
                }
            }
            waiting.removeAll(Set.copyOf(received));
            members.addAll(received);
            assertThat(rounds).as("seed %s", seed).isLessThan(12);
        }
        assertThat(own).isEqualTo(BundlePeers.OWN_COPIES);
    }

    @Test
    void eachSiteGetsItsOwnCopiesAndSources() {
        for (int i = 0; i < BundlePeers.SITE_COPIES; i++) {
            assertThat(peers.nextInSite(DIGEST, "a", "a" + i, Set.of()))
                    .isEqualTo(new BundlePeers.Self());
            assertThat(peers.nextInSite(DIGEST, "b", "b" + i, Set.of("a0")))
                    .isEqualTo(new BundlePeers.Self());
        }

        assertThat(peers.nextInSite(DIGEST, "b", "next", Set.of("a0")))
                .isEqualTo(new BundlePeers.Nobody());
        assertThat(peers.nextInSite(DIGEST, "b", "next", Set.of("a0", "b1")))
                .isEqualTo(new BundlePeers.Peer("b1"));
    }
}
