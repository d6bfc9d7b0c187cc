package labkit.handout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import labkit.ProjectLayout;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SolutionLeaksTest {

  @TempDir private Path handout;

  private final String solution;

  SolutionLeaksTest() throws IOException {
    solution = Files.readString(ProjectLayout.CURRENT.mainSources().resolve("rsm/Rsm.java"));
  }

  private List<String> notesOn(String name, byte[] contents) throws IOException {
    Files.write(handout.resolve(name), contents);
    return new SolutionLeaks(ProjectLayout.CURRENT)
        .requireNoCopiesIn(handout, List.of("TestSecret4A"));
  }

  @Test
  void refusesACopyInArchivesOfAnyNameAndDepth() throws IOException {
    byte[] inner = gzip(tar("Old.txt", solution.replace("\n", "\r\n").getBytes(UTF_8)));

    assertThatThrownBy(() -> notesOn("slides.odp", zip("a.bin", zip("backup", inner))))
        .hasMessageContainingAll("slides.odp!/a.bin!/backup!/Old.txt", "rsm/Rsm.java");
  }

  @Test
  void refusesACopyInAZipThatFollowsAScript() throws IOException {
    byte[] zip = zip("Rsm.java", solution.getBytes(UTF_8));

    assertThatThrownBy(() -> notesOn("run", ArrayUtils.addAll("#!/bin/sh\n".getBytes(UTF_8), zip)))
        .hasMessageContainingAll("run!/Rsm.java");
  }

  @Test
  void refusesAWithheldTest() throws IOException {
    byte[] source = "class OldTest { void TestSecret4A() {} }".getBytes(UTF_8);

    assertThatThrownBy(() -> notesOn("old.jar", zip("OldTest.java", source)))
        .hasMessageContainingAll("old.jar!/OldTest.java", "TestSecret4A");
  }

  @Test
  void searchesFilesThatHaveNuls() {
    assertThatThrownBy(() -> notesOn("Rsm.txt", solution.getBytes(StandardCharsets.UTF_16)))
        .hasMessageContaining("rsm/Rsm.java");
    assertThatThrownBy(() -> notesOn("dump", "\0void TestSecret4A() {}".getBytes(UTF_8)))
        .hasMessageContaining("TestSecret4A");
  }

  @Test
  void namesAnArchiveThatItCannotOpen() throws IOException {
    byte[] truncated = Arrays.copyOf(gzip(solution.getBytes(UTF_8)), 100);

    assertThat(notesOn("lib.jar", zip("old", truncated)))
        .singleElement()
        .asString()
        .contains("cannot open", "lib.jar!/old");
  }

  @Test
  void hasNothingToSayAboutOtherFiles() throws IOException {
    assertThat(notesOn("lib.jar", zip("README", "Read me.".getBytes(UTF_8)))).isEmpty();
  }

  private static byte[] zip(String name, byte[] contents) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      out.putNextEntry(new ZipEntry(name));
      out.write(contents);
    }
    return bytes.toByteArray();
  }

  private static byte[] tar(String name, byte[] contents) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream out = new TarArchiveOutputStream(bytes)) {
      TarArchiveEntry entry = new TarArchiveEntry(name);
      entry.setSize(contents.length);
      out.putArchiveEntry(entry);
      out.write(contents);
      out.closeArchiveEntry();
    }
    return bytes.toByteArray();
  }

  private static byte[] gzip(byte[] contents) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(contents);
    }
    return bytes.toByteArray();
  }
}
