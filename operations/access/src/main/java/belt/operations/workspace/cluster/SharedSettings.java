package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.ClusterState;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Holds back sensitive provider options that came from the cluster until this folder's operator accepts them. Otherwise any admin,
/// or root on a manager, could direct another operator's cloud token. Both lists only grow, and neither is mirrored.
public record SharedSettings(ClusterState cluster) {
    private static final String RECEIVED = "settings-received";
    private static final String ACCEPTED = "settings-accepted";

    /// Records settings that are new to this folder. Call it before writing them anywhere else.
    public void receive(Collection<ProviderSetting> settings) {
        add(RECEIVED, settings.stream().filter(ProviderSetting::isSensitive).toList());
    }

    public void accept(Collection<ProviderSetting> settings) {
        add(ACCEPTED, settings);
    }

    public List<ProviderSetting> pending() {
        return unaccepted(read(RECEIVED));
    }

    /// Selects pending settings, so that accepting one does not accept another that the operator has rejected.
    ///
    /// @param texts as {@link ProviderSetting#text} returns them; empty for all
    /// @throws BeltException.InvalidInput if one was never received
    public List<ProviderSetting> pending(List<String> texts) {
        List<String> received = read(RECEIVED).stream().map(ProviderSetting::text).toList();
        for (String text : texts) {
            if (!received.contains(text)) {
                throw new BeltException.InvalidInput(
                                RequestProblem.BAD_VALUE,
                                "this cluster directory has not received the setting '"
                                        + text
                                        + "'")
                        .withRemedy("belt cluster update --accept-shared --plan");
            }
        }
        return pending().stream()
                .filter(each -> texts.isEmpty() || texts.contains(each.text()))
                .toList();
    }

    List<ProviderSetting> unaccepted(List<ProviderSetting> settings) {
        List<ProviderSetting> accepted = read(ACCEPTED);
        return settings.stream()
                .filter(each -> !accepted.contains(each) && each.isSensitive())
                .toList();
    }

    /// One file for each setting, so that concurrent commands cannot lose one.
    private void add(String list, Collection<ProviderSetting> settings) {
        for (ProviderSetting each : settings) {
            String line =
                    Stream.of(each.provider(), each.key(), each.value())
                            .map(word -> URLEncoder.encode(word, StandardCharsets.UTF_8))
                            .collect(Collectors.joining(" "));
            cluster.writeBelow(list + "/" + Sha256.ofText(line), line);
        }
    }

    private List<ProviderSetting> read(String list) {
        return cluster.filesBelow(list, 1).stream()
                .filter(file -> file.matches(".*/[0-9a-f]+"))
                .flatMap(file -> cluster.read(file).stream())
                .map(line ->
                        Stream.of(line.split(" ", -1))
                                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                                .toList())
                .filter(words -> words.size() == 3)
                .map(words -> new ProviderSetting(words.get(0), words.get(1), words.get(2)))
                .toList();
    }
}
