package labkit.handout;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.command.TargetFolder;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import labkit.grader.grades.ShortHash;
import labkit.packaging.Archive;
import org.apache.commons.lang3.StringUtils;

/** Where a handout goes: a folder and its zip, side by side in {@code out}. */
record HandoutFolder(Path out, String name) {

  /** A name that works on every student's system, and needs no quotes in a command. */
  private static final Pattern NAME = Pattern.compile("(?!.*\\.(zip)?$)\\w[\\w.-]{0,63}");

  HandoutFolder {
    if (!NAME.matcher(name).matches()) {
      throw new UsageException(
          "NAME must be a short folder name such as cs451-lab4, made of ASCII letters, digits, -, _"
              + " and dots, without .zip; a title goes in the first line of INTRO");
    }
  }

  Path folder() {
    return out.resolve(name);
  }

  Path zip() {
    return out.resolve(name + ".zip");
  }

  /** Throws unless a new handout can replace whatever is here. */
  void requireNoWork() throws IOException {
    for (Path folder : List.of(out, folder())) {
      if (Files.exists(folder.resolve(CourseRecord.PATH))) {
        throw new UsageException(
            "%s is a clone of the students' repository; update it with REPO instead of OUT"
                .formatted(folder));
      }
    }
    Optional<Path> work = findWork();
    if (work.isPresent()) {
      Path replaced = work.filter(zip()::equals).orElse(folder());
      throw new UsageException(
          "A new handout would delete %s, which may be your work; choose another OUT, or move %s away"
              .formatted(work.get(), work.get().equals(replaced) ? "it" : replaced));
    }
  }

  /** A file that someone has made or edited, and that a new handout would destroy. */
  Optional<Path> findWork() throws IOException {
    boolean hasOriginalZip = Archive.isOriginal(zip());
    // A folder that was unpacked from the zip has no checksums, so the zip vouches for its files.
    Map<String, byte[]> zipped = new HashMap<>();
    if (hasOriginalZip) {
      Archive.read(zip(), _ -> true)
          .forEach((entry, bytes) -> zipped.put(StringUtils.substringAfter(entry, "/"), bytes));
    }
    for (Path file : TargetFolder.workInHandout(folder())) {
      byte[] original = zipped.get(Archive.entryName(folder(), file));
      if (original == null
          || !Files.isRegularFile(file, NOFOLLOW_LINKS)
          || !Arrays.equals(original, Files.readAllBytes(file))) {
        return Optional.of(file);
      }
    }
    return Optional.of(zip()).filter(zip -> !hasOriginalZip && Files.exists(zip, NOFOLLOW_LINKS));
  }

  /**
   * Zips the finished folder, and records that the kit wrote both. The zip unpacks into a folder
   * that is named for its contents, so that no other handout can be unpacked over a student's work.
   */
  void seal(List<String> labs) throws IOException {
    Map<String, byte[]> files = Archive.entriesOf(folder(), folder());
    GeneratedFolder generated = GeneratedFolder.open(folder());
    generated.recordAll();
    String hash = ShortHash.of(Files.readString(folder().resolve(GeneratedFolder.CHECKSUMS)));
    String title =
        name.equals(ProjectLayout.HANDOUT_NAME) ? name + "-" + String.join("-", labs) : name;
    Map<String, byte[]> entries = new TreeMap<>();
    files.forEach((path, bytes) -> entries.put("%s-%.6s/%s".formatted(title, hash, path), bytes));
    Archive.write(zip(), entries);
    generated.record(zip());
  }

  /**
   * Replaces whatever is here with a sealed handout. Call {@link #requireNoWork} first. The folders
   * change places by renaming, because half of one would look like someone's work.
   */
  void replaceWith(HandoutFolder sealed) throws IOException {
    Path incoming = out.resolve("." + name + ".incoming");
    Path outgoing = out.resolve("." + name + ".outgoing");
    FileTree.delete(incoming);
    FileTree.delete(outgoing);
    try {
      FileTree.copy(sealed.folder(), incoming);
      if (Files.exists(folder(), NOFOLLOW_LINKS)) {
        Files.move(folder(), outgoing);
      }
      Files.move(incoming, folder());
    } finally {
      FileTree.delete(incoming);
      FileTree.delete(outgoing);
    }
    AtomicFile.write(zip(), bytes -> Files.copy(sealed.zip(), bytes));
  }
}
