package belt.cli.command.dashboard;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.TimeOption;
import belt.cli.output.CellText;
import belt.cli.output.View;
import belt.client.EventStream;
import belt.client.EventStream.Event;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.group.GroupLabels;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.diagnosis.dashboard.EventFeed;
import belt.operations.diagnosis.dashboard.EventText;
import belt.operations.workspace.invocation.RequestProblem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// `belt events`.
final class Events implements Command {
    private static final List<String> TYPES =
            List.of("node", "service", "task", "network", "secret", "config", GroupLabels.EVENT);

    private static final List<String> ENGINE_TYPES =
            List.of("container", "image", "volume", "plugin", "daemon", "builder");
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final Opt<Boolean> follow =
            Opt.flag("-f, --follow").help("follow new events (the default)");
    private final Opt<List<String>> filter =
            Opt.list("--filter", "KEY=VALUE", Events::pair)
                    .help("filter events, such as type=node, event=remove or service=web");

    private final Opt<String> since =
            Opt.text("--since", "TIME")
                    .help("show events since a timestamp or a relative time such as 10m");
    private final Opt<String> until =
            Opt.text("--until", "TIME").help("stop at this time; 0s means now");

    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.OBSERVE, "events", "Stream cluster events in real time")
                .options(follow, filter, since, until)
                .example("belt events", "stream events until Ctrl-C")
                .example(
                        "belt events --filter type=task -o json",
                        "print each task event as a line of JSON")
                .example("belt events --since 1h --until 0s", "show events from the last hour")
                .unrecorded();
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Instant now = call.io().clock().instant();
        var span =
                new EventStream.Span(
                        TimeOption.find(call, since, now), TimeOption.find(call, until, now));
        Apis apis = new AccessWiring(call.invocation()).watchingApis();
        var feed = new EventFeed(apis);
        Consumer<Event> print = printer(call).andThen(_ -> call.io().out().flush());
        Consumer<Instant> gap =
                at ->
                        call.out()
                                .warn(
                                        "events before "
                                                + at.truncatedTo(ChronoUnit.SECONDS)
                                                + " are missing: a manager keeps only the last 1,000 events since it started; for older changes, run belt history");
        while (!feed.follow(filters(call.get(filter)), span, gap, print)) {
            span = new EventStream.Span(null, span.until());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            call.out()
                    .warn(
                            "lost the connection to "
                                    + feed.manager()
                                    + ": events from the last few seconds may be missing");
            feed = reconnected(apis, span);
        }
        return Exit.DONE;
    }

    /// Waits for a manager, unless the events were asked for up to a time.
    private static EventFeed reconnected(Apis apis, EventStream.Span span)
            throws InterruptedException {
        while (true) {
            try {
                return new EventFeed(apis);
            } catch (BeltException.Unreachable e) {
                if (span.until() != null) {
                    throw e;
                }
                Deadline.in(RETRY).pause(RETRY);
            }
        }
    }

    private static String pair(String text) {
        if (text.indexOf('=') < 1) {
            throw new IllegalArgumentException(text);
        }
        String type = text.replaceFirst("^type=", "");
        if (!type.equals(text) && !TYPES.contains(type) && !ENGINE_TYPES.contains(type)) {
            throw new BeltException.InvalidInput(
                            RequestProblem.BAD_VALUE, "unknown event type '" + type + "'")
                    .withDetail("valid types: " + String.join(", ", TYPES));
        }
        return text;
    }

    private static Map<String, List<String>> filters(List<String> given) {
        var filters = new LinkedHashMap<String, List<String>>();
        for (String each : given) {
            int equals = each.indexOf('=');
            filters.computeIfAbsent(each.substring(0, equals), _ -> new ArrayList<>())
                    .add(each.substring(equals + 1));
        }
        filters.putIfAbsent("type", TYPES);
        return filters;
    }

    /// @param services names by id: the last tasks of a removed service end after it, under its id
    private static String text(Event event, Map<String, String> services) {
        String id = event.attributes().getOrDefault("service", "");
        String text = EventText.of(event).replace(id, services.getOrDefault(id, id));
        if (event.type().equals("service")) {
            services.put(event.id(), event.name());
        }
        return event.at().truncatedTo(ChronoUnit.SECONDS) + "  " + CellText.plain(text);
    }

    private static Consumer<Event> printer(Call call) {
        if (!call.out().structured()) {
            var services = new HashMap<String, String>();
            return event -> call.out().line(text(event, services));
        }
        View<Event> view =
                View.of("event", Event::name)
                        .column("TIME", event -> event.at().toString())
                        .column("TYPE", Event::type)
                        .column("ACTION", Event::action)
                        .column("NAME", Event::name)
                        .column("WHAT", EventText::of);
        return call.out().stream(view, event -> event.document().members());
    }
}
