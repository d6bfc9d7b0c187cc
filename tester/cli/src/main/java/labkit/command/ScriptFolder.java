package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.files.AtomicFile;
import labkit.files.Sha256;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.script.Syntax;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Strings;

/** A lab's scripts (fault scenarios), which the {@link Playground} lists and saves. Thread-safe. */
final class ScriptFolder {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,60}");

  /** Windows treats these names as devices, whatever the extension, and discards the contents. */
  private static final Pattern WINDOWS_DEVICE =
      Pattern.compile("(?i)con|prn|aux|nul|(com|lpt)[0-9]");

  private final String lab;
  private final String program; // how the user invokes the kit, such as make
  private final Path folder;
  private final String initialScript;

  /** The last saved revision (content hash) of each script, by name. Guarded by this. */
  private final Map<String, String> lastSaved = new HashMap<>();

  /** The folder need not exist yet. */
  ScriptFolder(String lab, Path folder, String program, String initialScript) {
    this.lab = lab;
    this.program = program;
    this.folder = folder;
    this.initialScript = initialScript;
  }

  /**
   * What the playground offers for a lab.
   *
   * @param lab such as {@code raft1}
   * @param revisions by file name, what to pass to {@link #save} to replace that script
   * @param problems an error message for each script or folder that could not be read
   * @param forms the syntax of each kind of script line, mapped to an example
   * @param first the text of the script with which the playground opens; empty for its default
   */
  record Catalog(
      String lab,
      List<ScriptFile> scripts,
      Map<String, String> revisions,
      List<String> problems,
      Map<String, String> forms,
      String first) {}

  /** Reads each script on its own, so that one bad file does not hide the others. */
  Catalog catalog(List<Syntax> syntax) {
    Map<String, String> forms = new LinkedHashMap<>();
    syntax.forEach(line -> forms.put(line.form(), line.example()));
    List<ScriptFile> scripts = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path file : scriptFiles(problems)) {
      try {
        scripts.add(ScriptFile.of(file));
      } catch (ScriptException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    Map<String, String> revisions = new LinkedHashMap<>();
    scripts.forEach(script -> revisions.put(script.name(), revisionOf(script.text())));
    return new Catalog(lab, scripts, revisions, problems, forms, initialScript);
  }

  private List<Path> scriptFiles(List<String> problems) {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(ScriptFile::isNamedLikeScript).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      problems.add("Cannot read %s: %s".formatted(folder, e));
      return List.of();
    }
  }

  /**
   * The outcome of a save.
   *
   * @param message how to run the script, or why it was not saved
   * @param revision identifies the saved contents; empty if nothing was saved
   */
  record SaveResult(String message, Optional<String> revision) {

    static SaveResult refused(String why) {
      return new SaveResult("Not saved: " + why, Optional.empty());
    }
  }

  /**
   * Saves a script, unless that would overwrite text that the caller has not seen. If the new text
   * does not just extend the old one, the old one becomes a draft.
   *
   * @param knownRevision the only revision that may be replaced; if empty, the revision that was
   *     last saved under this name
   */
  synchronized SaveResult save(
      String requestedName, String text, Optional<String> knownRevision, Drafts drafts) {
    String name = Strings.CS.removeEnd(requestedName, ScriptFile.EXTENSION);
    if (!NAME.matcher(name).matches()) {
      return SaveResult.refused(
          "the name must start with a letter or digit, and may contain up to 61 ASCII"
              + " letters, digits, hyphens and underscores.");
    }
    if (WINDOWS_DEVICE.matcher(name).matches()) {
      return SaveResult.refused(
          "%s is a reserved name on Windows. Choose another name.".formatted(name));
    }
    Path file = folder.resolve(name + ScriptFile.EXTENSION);
    String revision = revisionOf(text);
    String known = knownRevision.orElse(lastSaved.getOrDefault(name, ""));
    try {
      Optional<String> old =
          textOf(file).filter(it -> it.equals(text) || revisionOf(it).equals(known));
      if (old.isEmpty() && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        String conflict =
            known.isEmpty() ? "already exists" : "has changed since you opened or saved it";
        return SaveResult.refused("%s %s. Choose another name.".formatted(file, conflict));
      }
      if (old.isPresent() && !text.startsWith(old.get())) {
        drafts.store(new Drafts.Draft(StringUtils.left(revisionOf(old.get()), 16), old.get()));
      }
      Files.createDirectories(folder);
      AtomicFile.write(file, text);
    } catch (IOException e) {
      return SaveResult.refused("cannot write %s: %s".formatted(file, e));
    }
    lastSaved.put(name, revision);
    // SCRIPT=name would pick a project file of that name, such as ./lab, so use the path then.
    String argument = Files.exists(Path.of(name)) ? file.toString() : name;
    return new SaveResult(
        "Saved as %s. Run it with: %s SCRIPT=%s %s".formatted(file, program, argument, lab),
        Optional.of(revision));
  }

  /** Empty if the file is missing, a link, or not a readable script. */
  private static Optional<String> textOf(Path file) {
    try {
      return Files.isSymbolicLink(file)
          ? Optional.empty()
          : Optional.of(ScriptFile.of(file).text());
    } catch (ScriptException _) {
      return Optional.empty();
    }
  }

  private static String revisionOf(String text) {
    return HexFormat.of().formatHex(Sha256.newDigest().digest(text.getBytes(UTF_8)));
  }
}
