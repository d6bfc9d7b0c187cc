package semester;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.files.FileTree;
import labkit.grader.SeedKey;
import labkit.handout.leaks.UnpackedFiles;
import labkit.handout.leaks.UnpackedFiles.Entry;

/**
 * Strings that occur only in the course's secrets: the reference's source, the key, the seeds, and
 * a private test with its script.
 */
record Canaries(List<String> all) {

  static final String MARKER = "c4n4ry";
  static final String KEY = "5ec2e7".repeat(10) + "abcd";

  private static final Pattern GZIP_IN_BASE64 = Pattern.compile("H4sI[A-Za-z0-9+/]{40,}");

  static Canaries read() throws IOException {
    List<String> all = new ArrayList<>(List.of(MARKER, KEY));
    SeedKey key = SeedKey.readOrCreate(Instructor.KEY);
    for (String test : List.of("TestBasic4A", "TestSecret4A", "TestStaticOneShardGroup5A")) {
      all.add(Long.toString(key.seed("course", test, 1)));
    }
    return new Canaries(all);
  }

  Canaries with(String... more) {
    return new Canaries(Stream.concat(all.stream(), Stream.of(more)).toList());
  }

  static List<String> findIn(Path root) throws IOException {
    return read().filesIn(root);
  }

  /** The files below a folder that contain a canary. */
  List<String> filesIn(Path root) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : FileTree.files(root)) {
      if (occurIn(new Entry(file.toString(), Files.readAllBytes(file)))) {
        found.add(root.relativize(file).toString());
      }
    }
    return found;
  }

  /** Also looks inside archives, and the gzipped data that a page embeds in Base64. */
  private boolean occurIn(Entry file) throws IOException {
    UnpackedFiles files = UnpackedFiles.of(file);
    if (!files.unreadable().isEmpty()) {
      throw new IOException("cannot search " + files.unreadable());
    }
    for (Entry entry : files.entries()) {
      String text = new String(entry.bytes(), ISO_8859_1);
      if (all.stream().anyMatch(text::contains)) {
        return true;
      }
      for (MatchResult data : GZIP_IN_BASE64.matcher(text).results().toList()) {
        if (occurIn(new Entry(entry.name(), Base64.getDecoder().decode(data.group())))) {
          return true;
        }
      }
    }
    return false;
  }
}
