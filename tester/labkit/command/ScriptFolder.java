package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.script.Syntax;

/** The scripts of a lab, to which the page can add others. */
final class ScriptFolder {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,60}");

  private final String lab;
  private final String program;
  private final Path folder;
  private final String first;
  private final Set<String> saved = ConcurrentHashMap.newKeySet();

  /**
   * Opens the folder of a lab.
   *
   * @param program what the user types before the lab
   * @param first the script with which the page opens; may be empty
   */
  ScriptFolder(String lab, String labPackage, String program, String first) {
    this.lab = lab;
    this.program = program;
    folder = Path.of("scripts", labPackage);
    this.first = first;
  }

  /**
   * What the page offers of a lab.
   *
   * @param lab such as {@code raft1}
   * @param scripts those that there are, each with the question that it answers in its first line
   * @param forms what a line can say, with an example of each
   * @param first the script with which the page opens; empty: the page has one of its own
   */
  record Lesson(String lab, List<ScriptFile> scripts, Map<String, String> forms, String first) {}

  Lesson lesson(List<Syntax> lines) throws ScriptException {
    Map<String, String> forms = new LinkedHashMap<>();
    lines.forEach(line -> forms.put(line.form(), line.example()));
    boolean hasScripts = Files.isDirectory(folder);
    return new Lesson(lab, hasScripts ? ScriptFile.find(folder, lab) : List.of(), forms, first);
  }

  /** Saves a script. Returns how to run it, or why it was not saved. */
  String save(String name, String text) throws IOException {
    if (!NAME.matcher(name).matches()) {
      return "A name has letters, digits, - and _.";
    }
    Path file = folder.resolve(name + ScriptFile.ENDING);
    if (Files.exists(file) && !saved.contains(name)) {
      return "There is a script %s already: choose another name.".formatted(name);
    }
    Files.createDirectories(folder);
    Files.write(file, text.getBytes(UTF_8));
    saved.add(name);
    return "Saved as %s. Run it with: %s SCRIPT=%s %s".formatted(file, program, name, lab);
  }
}
