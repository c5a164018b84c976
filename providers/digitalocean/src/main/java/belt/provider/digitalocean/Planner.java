package belt.provider.digitalocean;

import belt.core.BeltException;
import belt.provider.Batch;
import belt.provider.CreatePlan;
import belt.provider.CreateRequest;
import belt.provider.MachineSpec;
import belt.provider.Price;
import belt.provider.ProviderContext;
import belt.provider.ProviderProblem;
import belt.provider.Site;
import belt.provider.SizeOffer;
import com.myjeeva.digitalocean.pojo.Image;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns a request into calls: ten names each, every word resolved.
final class Planner {
    /// The maximum of names per call.
    static final int NAMES = 10;

    /// The maximum of concurrent creates: the burst limit is shared with the polling.
    private static final int TOGETHER = 4;

    private static final String NAME = "[a-zA-Z0-9]([a-zA-Z0-9.-]{0,61}[a-zA-Z0-9])?";

    private final ProviderContext context;
    private final Settings settings;
    private final Vpcs vpcs;
    private final Catalogue catalogue;
    private final Keys keys;

    Planner(ProviderContext context, Settings settings, Vpcs vpcs, Catalogue catalogue, Keys keys) {
        this.context = context;
        this.settings = settings;
        this.vpcs = vpcs;
        this.catalogue = catalogue;
        this.keys = keys;
    }

    CreatePlan plan(CreateRequest request, Set<String> there, boolean staysUbuntu)
            throws InterruptedException {
        MachineSpec asked = request.spec();
        check(request);
        // The default stands for its memory, so that it outlives its slug.
        String defaultSize =
                settings.size().equals(Settings.DEFAULT_SIZE) ? "1gb" : settings.size();
        SizeOffer size =
                catalogue.requireSize(
                        or(asked.size(), defaultSize),
                        regions(request).stream()
                                .map(region -> region.toLowerCase(Locale.ROOT))
                                .toList());
        var places = new ArrayList<String>();
        for (String region : regions(request)) {
            places.add(catalogue.requireRegion(region, size));
        }
        String usual = staysUbuntu ? Settings.FORMER_DEFAULT_IMAGE : Settings.DEFAULT_IMAGE;
        boolean byDefault =
                asked.image().isEmpty()
                        && (settings.image().isEmpty() || settings.image().equals(usual));
        Image image =
                byDefault
                        ? catalogue.defaultImage(usual)
                        : catalogue.requireImage(or(asked.image(), settings.image()));
        MachineSpec spec =
                asked.withSize(size.size().text())
                        .withImage(Catalogue.word(image))
                        .withUserData(or(asked.userData(), settings.userData()));
        checkUserData(spec.userData());
        keys.check();
        var existing = new LinkedHashSet<>(request.names());
        existing.retainAll(there);
        var batches = new ArrayList<Batch>();
        for (int turn = 0; turn < places.size(); turn++) {
            String place = places.get(turn);
            if (image.getRegions() != null && !image.getRegions().contains(place)) {
                throw new BeltException.InvalidInput(
                                ProviderProblem.UNKNOWN_IMAGE,
                                "region " + place + " has no image " + spec.image())
                        .withDetail("it is available in " + String.join(", ", image.getRegions()));
            }
            MachineSpec here = spec.withRegion(place).withResolved(network(place));
            for (List<String> names : dealt(request.names(), existing, turn, places.size())) {
                batches.add(Batch.of(names, here, price(size)));
            }
        }
        var notes = new ArrayList<String>();
        if (settings.backups()) {
            notes.add("prices include 30% for daily backups");
        }
        if (byDefault && !spec.image().equals(usual)) {
            notes.add(
                    "DigitalOcean no longer offers "
                            + usual
                            + "; new machines get "
                            + spec.image());
        }
        return new CreatePlan(
                batches,
                existing,
                Math.min(TOGETHER, context.parallel()),
                notes,
                Optional.of(new CreatePlan.Platform("x86_64", spec.image())));
    }

    private @Nullable Price price(SizeOffer size) {
        Price price = size.price();
        return price == null || !settings.backups()
                ? price
                : new Price(
                        price.perHour().multiply(Droplets.WITH_BACKUPS),
                        price.perMonth().multiply(Droplets.WITH_BACKUPS));
    }

    private static String or(String asked, String usual) {
        return asked.isEmpty() ? usual : asked;
    }

    private List<String> regions(CreateRequest request) {
        return !request.regions().isEmpty()
                ? request.regions()
                : List.of(or(request.spec().region(), settings.region()));
    }

    /// Splits the names of one region into chunks of ten.
    private static List<List<String>> dealt(
            List<String> all, Set<String> existing, int turn, int turns) {
        List<String> left = all.stream().filter(name -> !existing.contains(name)).toList();
        var names = new ArrayList<String>();
        for (int i = turn; i < left.size(); i += turns) {
            names.add(left.get(i));
        }
        var dealt = new ArrayList<List<String>>();
        for (int from = 0; from < names.size(); from += NAMES) {
            dealt.add(names.subList(from, Math.min(names.size(), from + NAMES)));
        }
        return dealt;
    }

    private void check(CreateRequest request) {
        for (String name : request.names()) {
            if (!name.matches(NAME)) {
                throw new BeltException.InvalidInput(
                        ProviderProblem.BAD_NAME,
                        "DigitalOcean does not accept the machine name " + name);
            }
        }
        List<String> tags =
                Tags.of(
                        context.cluster(),
                        "0".repeat(25),
                        request.spec().labels(),
                        settings.tags());
        for (String tag : tags) {
            if (tag.length() > Tags.MAX_LENGTH) {
                throw new BeltException.InvalidInput(
                                DigitalOceanProblem.REFUSED, "a label is too long to be a tag")
                        .withDetail(
                                tag.substring(0, 60)
                                        + "… has "
                                        + tag.length()
                                        + " characters, but the limit is 255");
            }
        }
    }

    private static void checkUserData(String text) {
        int bytes = text.getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
        if (bytes > DigitalOceanType.USER_DATA_BYTES) {
            throw new BeltException.InvalidInput(
                    DigitalOceanProblem.REFUSED,
                    "the user data is "
                            + bytes
                            + " bytes, but DigitalOcean requires less than 65536");
        }
    }

    /// The requested VPC; nothing for the region's default.
    private Map<String, String> network(String region) throws InterruptedException {
        return settings.network().isEmpty()
                ? Map.of()
                : Map.of("vpc", vpcs.require(region, settings.network()).id());
    }

    List<Site> sites(CreateRequest request) throws InterruptedException {
        var sites = new ArrayList<Site>();
        for (String region : new LinkedHashSet<>(regions(request))) {
            sites.add(vpcs.planned(region.toLowerCase(Locale.ROOT), settings.network()));
        }
        return sites;
    }
}
