package labkit.course.copies;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import labkit.KitVersion;
import labkit.files.FileChecksum;
import labkit.files.SourceText;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.JsonFile;
import labkit.solution.SourceFingerprint;

/**
 * Spares each command from tokenizing a whole class's sources again. It may be lost at any time.
 */
final class FingerprintCache {

  private static final String NAME = ".cache.json";

  /** The fingerprints are keyed by the files' checksums. */
  record Stored(String kitVersion, Map<String, String> fingerprints) {}

  private final Map<String, String> known;
  private final Map<String, String> used = new TreeMap<>();

  FingerprintCache(Map<String, String> known) {
    this.known = known;
  }

  static FingerprintCache read(Path resultsFolder) throws IOException {
    try {
      return new FingerprintCache(
          JsonFile.tryRead(resultsFolder.resolve(NAME), Stored.class)
              .filter(stored -> stored.kitVersion.equals(KitVersion.number()))
              .map(Stored::fingerprints)
              .orElse(Map.of()));
    } catch (UnknownFormatException _) {
      return new FingerprintCache(Map.of());
    }
  }

  String fingerprintOf(Path source) throws IOException {
    String checksum = FileChecksum.of(source);
    String fingerprint = used.getOrDefault(checksum, known.get(checksum));
    if (fingerprint == null) {
      fingerprint = SourceFingerprint.of(SourceText.of(Files.readAllBytes(source)).text());
    }
    used.put(checksum, fingerprint);
    return fingerprint;
  }

  void write(Path resultsFolder) throws IOException {
    if (!used.equals(known)) {
      JsonFile.writeCache(resultsFolder.resolve(NAME), new Stored(KitVersion.number(), used));
    }
  }
}
