package labkit.course;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import labkit.UsageException;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Strings;

/** Recognizes the network file systems whose locks cover only the node that takes them. */
final class SharedLocks {

  private static final Path MOUNTS = Path.of("/proc/self/mounts");

  /** NFS's and Lustre's. Java takes POSIX locks, so {@code local_lock=flock} does no harm. */
  private static final Set<String> LOCAL_OPTIONS =
      Set.of("nolock", "local_lock=all", "local_lock=posix", "localflock");

  private SharedLocks() {}

  /** Throws if jobs on several nodes could not keep out of each other's way in this folder. */
  static void require(Path folder) throws IOException {
    Path existing = folder.toAbsolutePath();
    while (Files.notExists(existing)) {
      existing = Objects.requireNonNull(existing.getParent());
    }
    List<String> mounts = Files.exists(MOUNTS) ? Files.readAllLines(MOUNTS, ISO_8859_1) : List.of();
    Optional<String> option = findLocalOption(existing.toRealPath().toString(), mounts);
    if (option.isPresent()) {
      throw new UsageException(
          "%s is mounted with %s, so its locks do not reach other nodes; choose another folder with --out"
              .formatted(folder, option.get()));
    }
  }

  static Optional<String> findLocalOption(String folder, List<String> mounts) {
    // Each line has a device, a mount point, a type and options. Later mounts hide earlier ones.
    return mounts.reversed().stream()
        .map(line -> StringUtils.split(line, ' '))
        .filter(fields ->
            (folder + "/")
                .startsWith(Strings.CS.appendIfMissing(fields[1].replace("\\040", " "), "/")))
        .max(Comparator.comparingInt(fields -> fields[1].length()))
        .stream()
        .flatMap(fields -> Arrays.stream(fields[3].split(",")))
        .filter(LOCAL_OPTIONS::contains)
        .findFirst();
  }
}
