package belt.operations.diagnosis.doctor;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Which nodes probe each other: all of them in a small cluster. In a larger one each probes as many others, a different
/// choice every time, and always in both directions.
///
/// @param count how many nodes there are
/// @param distances between the nodes of a pair, on a circle of all nodes
record ProbePeers(int count, List<Integer> distances) {
    /// Up to so many nodes probe all others.
    static final int ALL = 30;

    static ProbePeers of(int count, Random random) {
        var distances = new ArrayList<>(IntStream.rangeClosed(1, count / 2).boxed().toList());
        if (count > ALL) {
            // Neighbors always meet, which connects the nodes that send test requests.
            Collections.shuffle(distances.subList(1, distances.size()), random);
            return new ProbePeers(count, List.copyOf(distances.subList(0, ALL / 2)));
        }
        return new ProbePeers(count, List.copyOf(distances));
    }

    /// The peers of a node.
    ///
    /// @param number from 1
    List<Integer> peersOf(int number) {
        var peers = new TreeSet<Integer>();
        for (int distance : distances) {
            peers.add(Math.floorMod(number - 1 + distance, count) + 1);
            peers.add(Math.floorMod(number - 1 - distance, count) + 1);
        }
        peers.remove(number);
        return List.copyOf(peers);
    }
}
