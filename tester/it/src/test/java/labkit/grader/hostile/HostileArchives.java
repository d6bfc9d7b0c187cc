package labkit.grader.hostile;

import static labkit.grader.hostile.HostileSubmission.Outcome.REFUSED;
import static labkit.grader.hostile.HostileSubmission.Outcome.UNREAD;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import mutants.SolutionSources;

/** Invalid or unusual archives, folders and names. */
final class HostileArchives {

  private static final String RAFT = "package raft; class Raft {}";

  private HostileArchives() {}

  static final List<HostileSubmission> ALL =
      List.of(
          zip("leads-out.zip", "../../../../tmp/raft/Raft.java"),
          new HostileSubmission(
              "partly-leads-out.zip",
              HostileSubmission.Outcome.FULL_POINTS,
              file -> writeZip(file, "../../../../tmp/raft/Raft.java", "raft/Raft.java")),
          zip("absolute.zip", "/tmp/raft/Raft.java"),
          zip("twins.zip", "raft/Raft.java", "./raft/Raft.java"),
          zip(
              "many.zip",
              IntStream.range(0, 10_000)
                  .mapToObj(i -> "raft/R" + i + ".java")
                  .toArray(String[]::new)),
          new HostileSubmission("bomb.zip", UNREAD, file -> writeZipBomb(file)),
          new HostileSubmission(
              "torn.zip",
              REFUSED,
              file -> {
                writeZip(file, "raft/Raft.java");
                Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 60));
              }),
          new HostileSubmission("noise.tar.gz", REFUSED, file -> Files.write(file, new byte[4096])),
          new HostileSubmission("empty", REFUSED, folder -> Files.createDirectory(folder)),
          new HostileSubmission(
              "link",
              REFUSED,
              folder -> {
                SolutionSources.writeReference(folder);
                Files.createSymbolicLink(folder.resolve("raft/Key.java"), Path.of("/etc/passwd"));
              }),
          new HostileSubmission(
              "all-is-a-link",
              UNREAD,
              folder -> Files.createSymbolicLink(folder, Path.of("").toAbsolutePath())),
          new HostileSubmission(
              "pipe",
              REFUSED,
              folder -> {
                SolutionSources.writeReference(folder);
                createFifo(folder.resolve("raft/Pipe.java"));
              }),
          // Names that collide with the grader's files, or contain formulas, HTML or bidi controls.
          reference("plan.json"),
          reference("grades.csv"),
          reference("=1+1"),
          reference("@SUM(A1)"),
          reference("<script>alert(1)</script>".replace("/", "")),
          reference("\u202Egnp.exe"),
          reference("a,b\"c"));

  /** Whether these work depends on the compiler. */
  static final List<HostileSubmission> WITH_KIT_FILES =
      List.of(
          HostileSubmission.withFiles(
              "kits-file",
              HostileSubmission.Outcome.FULL_POINTS,
              "raft/Persister.java",
              "package raft; class Persister {}"),
          HostileSubmission.withFiles(
              "tests-file",
              HostileSubmission.Outcome.FULL_POINTS,
              "raft/RaftTest.java",
              "package raft; class RaftTest {}"),
          HostileSubmission.withFiles(
              "kits-package",
              REFUSED,
              "raft/X.java",
              "package raft; import labkit.cluster.Mine;",
              "labkit/cluster/Mine.java",
              "package labkit.cluster; public class Mine {}"));

  private static HostileSubmission reference(String name) {
    return new HostileSubmission(
        name,
        HostileSubmission.Outcome.FULL_POINTS,
        folder -> SolutionSources.writePackages(folder, "raft"));
  }

  private static HostileSubmission zip(String name, String... entries) {
    return new HostileSubmission(name, REFUSED, file -> writeZip(file, entries));
  }

  private static void writeZip(Path file, String... entries) throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
      for (String entry : entries) {
        out.putNextEntry(new ZipEntry(entry));
        out.write(RAFT.getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private static void writeZipBomb(Path file) throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
      for (int i = 0; i < 150; i++) {
        out.putNextEntry(new ZipEntry("raft/Raft" + i + ".java"));
        out.write(new byte[1 << 20]);
      }
    }
  }

  private static void createFifo(Path path) throws IOException {
    try {
      new ProcessBuilder("mkfifo", path.toString()).start().waitFor();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
