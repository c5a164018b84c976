package belt.provider.testkit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A cluster file that is generated from a seed, and the edits that an operator makes to it.
public final class GeneratedCluster {
    /// An empty value leaves the key out.
    private record Choices(
            String sizeOption, List<String> sizes, List<String> regions, List<String> images) {}

    private static final Map<String, Choices> CHOICES =
            Map.of(
                    "hetzner",
                            new Choices(
                                    "size",
                                    List.of("", "", "2gb", "4gb", "cx23", "cx33", "cpx12"),
                                    List.of("", "", "fsn1", "hel1", "ash"),
                                    List.of("", "", "debian-12", "ubuntu-24.04")),
                    "digitalocean",
                            new Choices(
                                    "size",
                                    List.of("", "", "2gb", "s-1vcpu-1gb", "s-1vcpu-2gb"),
                                    List.of("", "", "fra1", "sgp1"),
                                    List.of("", "", "debian-12-x64", "ubuntu-24-04-x64")),
                    "aws",
                            new Choices(
                                    "instance-type",
                                    List.of("", "", "2gb", "t3.micro", "t3.small"),
                                    List.of("", "", "us-west-2", "eu-central-1"),
                                    List.of("")));

    private final String provider;
    private final long seed;

    /// The keys of each machine's entry, by its name.
    private final SequencedMap<String, Map<String, String>> machines = new LinkedHashMap<>();

    private GeneratedCluster(String provider, long seed) {
        this.provider = provider;
        this.seed = seed;
    }

    /// The cluster "seedN", with the managers "m1"… and the workers "w1"….
    ///
    /// @param options provider options for all machines
    public static GeneratedCluster of(
            String provider, long seed, int maxMachines, Map<String, String> options) {
        var cluster = new GeneratedCluster(provider, seed);
        // split, so that the file does not correlate with the faults of the same seed
        SplittableRandom random = new SplittableRandom(seed).split();
        Choices choices = Objects.requireNonNull(CHOICES.get(provider));
        int managers = maxMachines >= 3 && random.nextBoolean() ? 3 : 1;
        int workers = random.nextInt(maxMachines - managers + 1);
        Map<String, String> keys = entry(choices, options, random);
        for (int i = 1; i <= managers; i++) {
            cluster.machines.put("m" + i, new TreeMap<>(keys));
        }
        cluster.set(cluster.names(), "role", "manager");
        if (random.nextBoolean()) {
            keys = entry(choices, options, random);
        }
        for (int i = 1; i <= workers; i++) {
            cluster.machines.put("w" + i, new TreeMap<>(keys));
        }
        if (provider.equals("aws")) { // the default VPCs of two regions overlap
            cluster.set(cluster.names(), "region", keys.getOrDefault("region", ""));
        }
        return cluster;
    }

    private static Map<String, String> entry(
            Choices choices, Map<String, String> common, SplittableRandom random) {
        var keys =
                new TreeMap<>(
                        Map.of(
                                "region",
                                pick(choices.regions(), random),
                                "image",
                                pick(choices.images(), random)));
        var options = new TreeMap<>(common);
        String size = pick(choices.sizes(), random);
        if (!size.isEmpty() && random.nextInt(4) == 0) {
            options.put(choices.sizeOption(), size);
        } else {
            keys.put("size", size);
        }
        keys.put("options", "{" + pairs(options) + "}");
        return keys;
    }

    private static String pick(List<String> values, SplittableRandom random) {
        return values.get(random.nextInt(values.size()));
    }

    public List<String> names() {
        return List.copyOf(machines.keySet());
    }

    /// Adds a worker with the settings of the last machine.
    public void grow() {
        String name = "extra" + machines.size();
        machines.put(name, new TreeMap<>(machines.lastEntry().getValue()));
        set(List.of(name), "role", "");
    }

    public void set(List<String> names, String key, String value) {
        names.forEach(name -> Objects.requireNonNull(machines.get(name), name).put(key, value));
    }

    void remove(List<String> names) {
        names.forEach(machines::remove);
    }

    long seed() {
        return seed;
    }

    String text() {
        var text =
                new StringBuilder(
                        "cluster: seed" + seed + "\nprovider: " + provider + "\nmachines:\n");
        machines.forEach(
                (name, keys) -> text.append("  - {name: " + name + ", " + pairs(keys) + "}\n"));
        return text.toString();
    }

    private static String pairs(Map<String, String> keys) {
        return keys.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> each.getKey() + ": " + each.getValue())
                .collect(Collectors.joining(", "));
    }
}
