package belt.operations.machines.firewall;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The ranges that one operator should have. An absent list leaves those ranges unchanged.
///
/// @param admin for SSH and the API of all machines
/// @param detected whether `admin` was detected and not given
/// @param api for the managers' API only
public record RangeRequest(
        String operator,
        Optional<List<String>> admin,
        boolean detected,
        Optional<List<String>> api) {
    List<OperatorRange> ranges(String provider) {
        OperatorRange.Kind kind = detected ? OperatorRange.Kind.DETECTED : OperatorRange.Kind.FIXED;
        return Stream.concat(
                        admin.orElse(List.of()).stream()
                                .map(cidr -> new OperatorRange(operator, provider, kind, cidr)),
                        api.orElse(List.of()).stream()
                                .map(cidr ->
                                        new OperatorRange(
                                                operator, provider, OperatorRange.Kind.API, cidr)))
                .toList();
    }

    boolean replaces(OperatorRange range) {
        return range.operator().equals(operator) && (range.apiOnly() ? api : admin).isPresent();
    }

    /// The addresses among these that the operator gives up with this request.
    public List<String> replaced(String provider, List<OperatorRange> known) {
        return known.stream()
                .filter(range -> range.provider().equals(provider) && replaces(range))
                .filter(range -> ranges(provider).stream().noneMatch(range::opensSame))
                .map(OperatorRange::cidr)
                .distinct()
                .toList();
    }
}
