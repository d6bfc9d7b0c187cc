package labkit.simulator.fields;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * What the recorder knows about the simulated thread that is running.
 *
 * @param host identifies the simulated machine, which is a new one after each restart
 */
public record RunningThread(int number, OptionalInt server, @Nullable Object host) {}
