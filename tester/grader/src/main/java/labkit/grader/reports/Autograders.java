package labkit.grader.reports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.KitJar;
import labkit.handout.ThirdPartyNotices;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/**
 * Writes the folder to upload to a hosted autograder: scripts, the plan, the key, and the compiled
 * kit, which needs only a JDK there.
 */
public final class Autograders {

  /**
   * What the compiled grader reads: lists and flags, the tests, the solution and the skeleton, and
   * the Java release.
   */
  private static final List<String> READ = List.of("build", "src", "pom.xml", "LICENSE");

  private static final String KIT = "kit";
  private static final String PLAN = "plan.json";
  private static final String KEY = "plan.json.key";
  private static final String INFO = "info.json";
  private static final String QUESTION = "question.html";

  /** Everything in an export for PrairieLearn. */
  private static final Set<String> OF_PRAIRIELEARN =
      Set.of("Dockerfile", "grade.sh", QUESTION, INFO, KIT, PLAN, KEY);

  private static final int EXECUTABLE = 0755;
  private static final int PRIVATE = 0600;

  private Autograders() {}

  public enum Host {
    /** The scripts are at the root of the uploaded zip. */
    GRADESCOPE("setup.sh", "run_autograder"),
    /** A question, and the image that grades it. */
    PRAIRIELEARN("Dockerfile", "grade.sh", QUESTION);

    private final List<String> files;

    Host(String... files) {
      this.files = List.of(files);
    }

    /** The name on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Writes the folder for a host.
   *
   * @param libraries those of the kit
   * @param packages those that students hand in
   * @param to a missing or empty folder, or an earlier export for PrairieLearn. The question in it
   *     is kept as it is: with another UUID, the submissions that were made to it would be lost.
   */
  public static void write(
      Host host,
      List<Path> libraries,
      String name,
      Set<String> packages,
      Path plan,
      Path key,
      Path to)
      throws IOException {
    boolean isAgain = host == Host.PRAIRIELEARN && Files.exists(to.resolve(INFO));
    requireNothingElse(to, isAgain ? OF_PRAIRIELEARN : Set.of());
    Files.createDirectories(to);
    for (String file : host.files) {
      if (isAgain && file.equals(QUESTION) && Files.exists(to.resolve(file))) {
        continue;
      }
      try (InputStream from = Autograders.class.getResourceAsStream(host + "/" + file)) {
        Files.copy(
            Objects.requireNonNull(from, file),
            to.resolve(file),
            StandardCopyOption.REPLACE_EXISTING);
      }
      if (file.equals(QUESTION)) {
        name(packages, to.resolve(file));
      } else if (!file.equals("Dockerfile")) {
        Files.setPosixFilePermissions(
            to.resolve(file), PosixFilePermissions.fromString("rwxr-xr-x"));
      }
    }
    writeKit(libraries, to.resolve(KIT));
    Files.copy(plan, to.resolve(PLAN), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(key, to.resolve(KEY), StandardCopyOption.REPLACE_EXISTING);
    Files.setPosixFilePermissions(to.resolve(KEY), PosixFilePermissions.fromString("rw-------"));
    if (host == Host.PRAIRIELEARN && !isAgain) {
      Files.writeString(to.resolve(INFO), question(name));
    }
  }

  private static void writeKit(List<Path> libraries, Path to) throws IOException {
    FileTree.delete(to);
    for (String part : READ) {
      copy(Path.of(part), to.resolve(part));
    }
    for (Path library : libraries) {
      copy(library, to.resolve("lib").resolve(library.getFileName()));
    }
    for (String jar : ThirdPartyNotices.write(libraries, to)) {
      System.err.println(
          "note: the license of %s is unknown; add it to %s"
              .formatted(jar, to.resolve(ThirdPartyNotices.NAME)));
    }
    for (Path jar : List.of(KitJar.path(), KitJar.path().resolveSibling("hooks.jar"))) {
      copy(jar, to.resolve(jar));
    }
  }

  private static void name(Set<String> packages, Path question) throws IOException {
    String names =
        packages.stream().map("<code>%s</code>"::formatted).collect(Collectors.joining(", "));
    Files.writeString(question, Files.readString(question).replace("PACKAGES", names));
  }

  private static void requireNothingElse(Path folder, Set<String> allowed) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> entries = Files.list(folder)) {
        if (!entries.allMatch(entry -> allowed.contains(entry.getFileName().toString()))) {
          throw new IOException(folder + " is not empty; export to a new folder");
        }
      }
    }
  }

  /** Copies all files in a folder, links as links. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file :
          files.filter(each -> !Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS)).toList()) {
        Path copy = to.resolve(from.relativize(file).toString());
        Files.createDirectories(copy.toAbsolutePath().getParent());
        Files.copy(file, copy, LinkOption.NOFOLLOW_LINKS);
      }
    }
  }

  /**
   * {@code info.json} of a new question. Its UUID depends on nothing but the plan's name, so it
   * stays the same if points, seeds or floors change.
   */
  private static String question(String name) {
    return """
    {
      "uuid": "%s",
      "title": "Raft",
      "topic": "Consensus",
      "type": "v3",
      "singleVariant": true,
      "gradingMethod": "External",
      "externalGradingOptions": {
        "image": "NAME/raft-lab-grader",
        "entrypoint": "/grader/grade.sh",
        "timeout": 600
      }
    }
    """
        .formatted(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
  }

  /** Zips such a folder with file permissions, always in the same order. */
  public static void zip(Path folder, Path zip) throws IOException {
    try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(zip);
        Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        ZipArchiveEntry entry =
            new ZipArchiveEntry(folder.relativize(file).toString().replace('\\', '/'));
        boolean isKey = file.getFileName().toString().endsWith(".key");
        entry.setUnixMode(isKey ? PRIVATE : Files.isExecutable(file) ? EXECUTABLE : 0644);
        out.putArchiveEntry(entry);
        Files.copy(file, out);
        out.closeArchiveEntry();
      }
    }
  }
}
