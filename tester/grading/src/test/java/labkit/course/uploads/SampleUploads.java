package labkit.course.uploads;

import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.course.intake.Batch;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.TestArchives;

/**
 * Writes the same solution in sixteen ways that instructors receive one: from LMSs, as git clones
 * and by email.
 */
public final class SampleUploads {

  /** Maps each submission's id to the student's name as submitted. */
  public static final Map<String, String> NAMES =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("ada", "ada"),
              Map.entry("bob", "bob"),
              Map.entry("cyd", "cyd"),
              Map.entry("Doe_Jane_1234501", "Doe Jane"),
              Map.entry("Roe_John_1234502", "Roe John"),
              Map.entry("student_1234503", "李伟"),
              Map.entry("student-8ac9540b", "王芳"),
              Map.entry("Muller-a7842989", "Müller"),
              Map.entry("doejane_12345", "doejane"),
              Map.entry("smithbob_12346", "smithbob"),
              Map.entry("jdoe", "jdoe"),
              Map.entry("Ann_Lee_77001", "Ann Lee"),
              Map.entry("Zoe_Garcia_57136234", "Zoë García"),
              Map.entry("lab3-octocat", "lab3-octocat"),
              Map.entry("eve", "eve"),
              Map.entry("Ivan_Petrov-2b8929ba", "Иван Петров")));

  private static final String GRADESCOPE =
      """
      ---
      submission_57136234:
        :submitters:
        - :name: Zoë García
          :sid: '17'
          :email: zoe@example.edu
        :created_at: 2026-11-02 10:11:12.000000000 Z
        :history:
        - :id: 57136000
      """;

  private final Path folder;
  private final Map<String, byte[]> files;

  private SampleUploads(Path folder, Map<String, byte[]> files) {
    this.folder = folder;
    this.files = files;
  }

  /** Reads a class's uploads for all labs. */
  public static List<Submission> readAll(Path source) throws IOException {
    return Batch.readAll(CURRENT, source, Lab.all(CURRENT));
  }

  /** Writes the uploads, given the solution's files by relative path. */
  public static void write(Path folder, Map<String, byte[]> files) throws IOException {
    SampleUploads uploads = new SampleUploads(folder, files);
    uploads.writePlain();
    uploads.writeMoodle();
    uploads.writeCanvas();
    uploads.writeBlackboard();
    uploads.writeOthers();
  }

  private void writePlain() throws IOException {
    put("ada", files);
    put("bob.zip", prefixed("lab3/src/main/java/"));
    put("cyd.tar.gz", files);
    put("王芳.zip", files);
    Map<String, byte[]> old = new LinkedHashMap<>(files);
    old.computeIfPresent("raft/Raft.java", (_, text) -> inWindows1252("// für Übung 3\n", text));
    put("Müller", old);
    Map<String, byte[]> mac = prefixed("lab3/");
    mac.put("__MACOSX/lab3/raft/._Raft.java", TestArchives.bytes("Mac OS X"));
    mac.put("lab3/.DS_Store", new byte[9]);
    mac.put("lab3/raft/._Raft.java", new byte[9]);
    put("eve.zip", mac);
  }

  private static byte[] inWindows1252(String comment, byte[] text) {
    String all = comment + new String(text, StandardCharsets.UTF_8);
    return all.getBytes(Charset.forName("windows-1252"));
  }

  private void writeMoodle() throws IOException {
    put("Doe Jane_1234501_assignsubmission_file_/lab3.zip", files);
    put("Doe Jane_1234501_assignsubmission_file_/report.pdf", TestArchives.bytes("%PDF-1.4"));
    put(
        "Doe Jane_1234501_assignsubmission_onlinetext_/onlinetext.html",
        TestArchives.bytes("Hello"));
    put("Roe John_1234502_assignsubmission_file_/lab3.zip", unfinished());
    put("Roe John_1234502_assignsubmission_file_/lab3-final.zip", TestArchives.zip(files, _ -> 2));
    put(
        "李伟_1234503_assignsubmission_file_/lab3.zip",
        Map.of(
            "lab3/lab3.zip",
            TestArchives.zip(files),
            "lab3/readme.txt",
            TestArchives.bytes("unzip twice")));
  }

  private void writeCanvas() throws IOException {
    put("doejane_LATE_12345_67890_lab3-1.zip", files);
    int upload = 67891;
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      String name = file.getKey().substring(file.getKey().lastIndexOf('/') + 1);
      put("smithbob_12346_%d_%s".formatted(upload++, name), file.getValue());
    }
  }

  private void writeBlackboard() throws IOException {
    String first = "Lab3_jdoe_attempt_2026-11-01-23-59-59";
    String second = "Lab3_jdoe_attempt_2026-11-02-10-11-12";
    put(first + ".txt", TestArchives.bytes("Name: Jo Doe (jdoe)"));
    put(first + "_lab3.zip", unfinished());
    put(second + ".txt", TestArchives.bytes("Name: Jo Doe (jdoe)"));
    put(second + "_lab3.zip", files);
  }

  private void writeOthers() throws IOException {
    put("77001-88002 - Ann Lee - Nov 2, 2026 1011 AM/lab3.zip", files);
    put("77001-88002 - Ann Lee - Nov 1, 2026 911 PM/lab3.zip", unfinished());
    put("index.html", TestArchives.bytes("<html>"));
    put("submission_57136234", files);
    put("submission_metadata.yml", TestArchives.bytes(GRADESCOPE));
    put("lab3-octocat/src/main/java", files);
    put("lab3-octocat/.git/config", TestArchives.bytes("[core]"));
    put("lab3-octocat/src/test/java/raft/RaftTest.java", TestArchives.bytes("package raft;"));
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      put("Иван Петров/" + file.getKey().replaceFirst(".*/", ""), file.getValue());
    }
  }

  /** A version that does not compile. */
  private Map<String, byte[]> unfinished() {
    return files.entrySet().stream()
        .collect(
            Collectors.toMap(Map.Entry::getKey, _ -> TestArchives.bytes("package raft; class {")));
  }

  private Map<String, byte[]> prefixed(String prefix) {
    Map<String, byte[]> result = new LinkedHashMap<>();
    files.forEach((path, bytes) -> result.put(prefix + path, bytes));
    return result;
  }

  private void put(String name, Map<String, byte[]> packed) throws IOException {
    TestArchives.put(folder, name, packed);
  }

  private void put(String path, byte[] bytes) throws IOException {
    TestArchives.put(folder, path, bytes);
  }
}
