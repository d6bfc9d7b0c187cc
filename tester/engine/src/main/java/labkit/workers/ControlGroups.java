package labkit.workers;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import labkit.files.CacheFolder;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * The limits of a process's Linux control groups and their ancestors. Slurm and systemd set theirs
 * on an ancestor, where the JDK does not look. Without a limit, the value is {@link
 * Long#MAX_VALUE}.
 *
 * @param membership lists the process's groups, with lines such as {@code 0::/job_7/step_0}
 * @param mount the root of the cgroup v2 hierarchy, or the folder that holds the v1 hierarchies
 */
public record ControlGroups(Path membership, Path mount) {

  public static final ControlGroups CURRENT =
      new ControlGroups(Path.of("/proc/self/cgroup"), Path.of("/sys/fs/cgroup"));

  /** The machine's memory, or the part of it that these groups may use. */
  public long memoryMb() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long limit = Math.min(lowest("", "memory.max"), lowest("memory", "memory.limit_in_bytes"));
    return Math.min(system.getTotalMemorySize(), limit) >> 20;
  }

  /** Counts threads too. */
  public long maxProcesses() {
    return Math.min(lowest("", "pids.max"), lowest("pids", "pids.max"));
  }

  /** In version 2, the controller is empty. */
  private long lowest(String controller, String file) {
    Path root = mount.resolve(controller);
    return CacheFolder.read(membership).stream()
        .flatMap(String::lines)
        .map(line -> line.split(":", 3))
        .filter(fields -> fields.length == 3 && fields[1].equals(controller))
        .flatMap(fields -> groupAndAncestors(root, fields[2]))
        .flatMap(group -> CacheFolder.read(group.resolve(file)).stream())
        .mapToLong(text -> NumberUtils.toLong(text.strip(), Long.MAX_VALUE))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static Stream<Path> groupAndAncestors(Path root, String name) {
    return Stream.iterate(Path.of(root + name), Objects::nonNull, Path::getParent)
        .takeWhile(group -> group.startsWith(root));
  }
}
