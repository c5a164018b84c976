package belt.engine;

import java.nio.file.Path;
import java.util.Map;

/// A volume as the engine describes it.
///
/// @param mountpoint the directory `_data`, for the driver `local`
/// @param options the driver's options
public record EngineVolume(
        String name,
        String driver,
        Path mountpoint,
        Map<String, String> labels,
        Map<String, String> options) {}
