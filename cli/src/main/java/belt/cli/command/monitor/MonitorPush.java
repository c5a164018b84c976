package belt.cli.command.monitor;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.applications.monitor.PushAddress;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.plan.PlannedChange.Action;
import belt.operations.workspace.state.SecretWords;
import java.util.regex.Pattern;

/// `belt monitor push`: where the leader sends the cluster's metrics.
final class MonitorPush implements Command {
    private static final String OFF = "off";

    private static final Pattern URL = Pattern.compile("https?://[^\\s/]+/\\S*");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.OBSERVE,
                        "monitor push",
                        "Send cluster metrics to InfluxDB, or show the current destination")
                .arguments("[URL|off]")
                .example(
                        "belt monitor push 'http://10.77.1.9:8086/write?db=telegraf'",
                        "send metrics every 10 seconds")
                .example("belt monitor push off", "stop sending metrics")
                .note(
                        "The leader sends metrics in the InfluxDB line protocol, which Telegraf also accepts. The"
                                + " URL can include a user name and password (u=, p=), in which case the cluster stores the URL as a secret.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient client = apis.manager().client();
        var address = new PushAddress(client);
        String now = address.shown();
        if (call.arguments().isEmpty()) {
            call.out().answer(result(call, now), shown(now));
            return Exit.DONE;
        }
        String word = call.argument(0);
        String url = word.equals(OFF) ? "" : checked(word);
        boolean same = !PushAddress.hasPassword(url) && address.isLike(url);
        return Execution.of(call, planned(call, same ? Action.KEEP : Action.UPDATE, url))
                .run(() -> {
                    if (same) {
                        call.out().say("nothing to do");
                    } else {
                        address.set(client, url);
                    }
                    call.out().answer(result(call, url));
                });
    }

    static PlannedChange planned(Call call, Action action, String url) {
        return PlannedChange.of(
                        action,
                        "cluster",
                        call.cluster().name(),
                        url.isEmpty()
                                ? Phrase.of("metrics.stop", "stop sending metrics")
                                : Phrase.of(
                                        "metrics.push",
                                        "send metrics to {0}",
                                        SecretWords.redacted(url)))
                .binding(url);
    }

    private static String checked(String url) {
        if (!URL.matcher(url).matches()) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE,
                    "invalid URL '"
                            + url
                            + "': expected a URL such as http://10.77.1.9:8086/write?db=telegraf");
        }
        return url;
    }

    private static String shown(String url) {
        return url.isEmpty() ? OFF : SecretWords.redacted(url);
    }

    private static Result result(Call call, String url) {
        return Result.of("push", call.cluster().name()).with("url", shown(url));
    }
}
