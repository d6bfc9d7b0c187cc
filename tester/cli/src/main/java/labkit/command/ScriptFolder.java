package labkit.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.files.AtomicFile;
import labkit.files.Sha256;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.script.Syntax;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Strings;
import org.jspecify.annotations.Nullable;

/**
 * A lab's scripts (fault scenarios), which the {@link Playground} lists and saves. Thread-safe.
 *
 * @param folder need not exist yet
 * @param program how the user invokes the kit, such as make
 */
record ScriptFolder(
    String lab, Path folder, String program, Optional<InitialScript> initialScript) {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,60}");

  /** Windows treats these names as devices, whatever the extension, and discards the contents. */
  private static final Pattern WINDOWS_DEVICE =
      Pattern.compile("(?i)con|prn|aux|nul|(com|lpt)[0-9]");

  /** The script with which the playground opens. Its file may be in any folder. */
  record InitialScript(String text, Optional<Path> file) {}

  /**
   * What the playground offers for a lab.
   *
   * @param lab such as {@code raft1}
   * @param revisions by file name, what to pass to {@link #save} to replace that script
   * @param problems an error message for each script or folder that could not be read
   * @param forms the syntax of each kind of script line, mapped to an example
   * @param first the script with which the playground opens; null for a new one
   * @param version see {@link ScriptFolder#version}
   */
  record Catalog(
      String lab,
      List<ScriptFile> scripts,
      Map<String, String> revisions,
      List<String> problems,
      Map<String, String> forms,
      @Nullable ScriptFile first,
      String version) {}

  /** Changes whenever a script is added, edited or removed. */
  String version() {
    return catalog(List.of()).version();
  }

  /** Reads each script on its own, so that one bad file does not hide the others. */
  Catalog catalog(List<Syntax> syntax) {
    Map<String, String> forms = new LinkedHashMap<>();
    syntax.forEach(line -> forms.put(line.form(), line.example()));
    List<ScriptFile> scripts = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Path file : filesByName(problems).values()) {
      try {
        scripts.add(ScriptFile.of(file));
      } catch (ScriptException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    Map<String, String> revisions = new LinkedHashMap<>();
    scripts.forEach(script -> revisions.put(script.name(), revisionOf(script.text())));
    ScriptFile first =
        initialScript
            .map(it -> new ScriptFile(it.file.map(ScriptFolder::nameOf).orElse(""), it.text))
            .orElse(null);
    String version = revisionOf(revisions + " " + problems);
    return new Catalog(lab, scripts, revisions, problems, forms, first, version);
  }

  /** The folder's scripts, and the initial one, which hides any other of its name. */
  private Map<String, Path> filesByName(List<String> problems) {
    Map<String, Path> files = new TreeMap<>();
    Stream.concat(
            scriptFiles(problems).stream(), initialScript.flatMap(InitialScript::file).stream())
        .forEach(file -> files.put(nameOf(file), file));
    return files;
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private List<Path> scriptFiles(List<String> problems) {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(ScriptFile::isNamedLikeScript).toList();
    } catch (IOException | UncheckedIOException e) {
      problems.add("Cannot read %s: %s".formatted(folder, e));
      return List.of();
    }
  }

  /**
   * The outcome of a save.
   *
   * @param message how to run the script, or why it was not saved
   * @param revision identifies the saved contents; null if nothing was saved
   * @param oldText what the file had, if the saved text does not just extend that
   * @param conflict if a script was in the way, the revision with which to replace it anyway
   */
  record SaveResult(
      String message,
      @Nullable String revision,
      @Nullable String oldText,
      @Nullable String conflict) {

    static SaveResult refused(String why) {
      return conflict(why, null);
    }

    static SaveResult conflict(String why, @Nullable String revision) {
      return new SaveResult("Not saved: " + why, null, null, revision);
    }
  }

  /**
   * Saves a script, unless that would overwrite text that the caller has not seen. If the new text
   * does not just extend the old one, the old one becomes a draft.
   *
   * @param known the only revision that may be replaced; empty if the file must be new
   */
  synchronized SaveResult save(String requestedName, String text, String known, Drafts drafts) {
    // A script that was opened goes back to its own file, whatever its name or folder.
    Path opened = known.isEmpty() ? null : filesByName(new ArrayList<>()).get(requestedName);
    if (opened != null) {
      return write(opened, text, known, drafts);
    }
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
    String fileName = name + ScriptFile.EXTENSION;
    Path file = filesByName(new ArrayList<>()).getOrDefault(fileName, folder.resolve(fileName));
    return write(file, text, known, drafts);
  }

  private SaveResult write(Path file, String text, String known, Drafts drafts) {
    Optional<String> old = textOf(file);
    if (old.filter(it -> it.equals(text) || revisionOf(it).equals(known)).isEmpty()
        && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      String conflict =
          known.isEmpty() ? "already exists" : "has changed since you opened or saved it";
      return SaveResult.conflict(
          "%s %s. Choose another name.".formatted(file, conflict),
          old.map(ScriptFolder::revisionOf).orElse(null));
    }
    String replaced = old.filter(it -> !text.startsWith(it)).orElse(null);
    try {
      if (replaced != null) {
        drafts.store(new Drafts.Draft(StringUtils.left(revisionOf(replaced), 16), replaced));
      }
      if (old.isEmpty()) {
        Files.createDirectories(folder);
      }
      AtomicFile.write(file, text);
    } catch (IOException e) {
      return SaveResult.refused("cannot write %s: %s".formatted(file, e));
    }
    String change =
        replaced == null
            ? ""
            : ", replacing its %s with %d".formatted(lineCount(replaced), text.lines().count());
    String message = "Saved as %s%s. Run it with: %s".formatted(file, change, commandFor(file));
    return new SaveResult(message, revisionOf(text), replaced, null);
  }

  private static String lineCount(String text) {
    long count = text.lines().count();
    return count + (count == 1 ? " line" : " lines");
  }

  private String commandFor(Path file) {
    String name = Strings.CS.removeEnd(nameOf(file), ScriptFile.EXTENSION);
    // SCRIPT=name would pick a project file of that name, such as ./lab, so use the path then.
    boolean needsPath = !folder.equals(file.getParent()) || Files.exists(Path.of(name));
    String argument = ShellWord.quote(needsPath ? file.toString() : name);
    return "%s SCRIPT=%s %s".formatted(program, argument, lab);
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
    return new Sha256().add(text).hex();
  }
}
