package labkit.grader.student;

import com.google.gson.Gson;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.KitVersion;
import labkit.files.CacheFolder;
import labkit.grader.grades.ShortHash;

/** Keeps a record in a cache's JSON file, with a checksum. A damaged file counts as missing. */
final class CachedRecord {

  private static final Gson GSON = new Gson();
  private static final Pattern FILE =
      Pattern.compile("(?s)\\{\"check\":\"(\\w+)\",\"value\":(.*)}");

  private CachedRecord() {}

  static void write(Path file, Record value) {
    String json = GSON.toJson(value);
    CacheFolder.write(file, "{\"check\":\"%s\",\"value\":%s}".formatted(checksum(json), json));
  }

  static <T extends Record> Optional<T> read(Path file, Class<T> type) {
    return CacheFolder.read(file)
        .map(FILE::matcher)
        .filter(text -> text.matches() && text.group(1).equals(checksum(text.group(2))))
        .map(text -> GSON.fromJson(text.group(2), type));
  }

  /** Another version of the kit may give the record other fields. */
  private static String checksum(String json) {
    return ShortHash.of(KitVersion.number() + json);
  }
}
