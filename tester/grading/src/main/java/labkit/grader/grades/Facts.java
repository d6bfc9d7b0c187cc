package labkit.grader.grades;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.files.FileTree;
import labkit.files.Sha256;
import org.apache.commons.lang3.ObjectUtils;
import org.jspecify.annotations.Nullable;

/**
 * What is known about an assignment, or about one student's row in it. Each fact is a file with a
 * unique name that is never changed or removed, so copying one results folder into another combines
 * their facts. Except for the journals of runs, every other file there is derived from them.
 *
 * @param owner a results folder, or a row's folder
 */
public record Facts(Path owner) {

  /** Not hidden, so that {@code cp marks/*} takes it along. */
  public static final String FOLDER = "facts.d";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSSSSS'Z'").withZone(ZoneOffset.UTC);
  private static final Pattern NAME =
      Pattern.compile("(?<kind>[a-z]+)-(?<time>\\d{8}T\\d{6}\\.\\d{6}Z)-\\p{XDigit}{8}\\.json");

  /** One fact, and the name of its file. */
  public record Fact<T>(String name, T content) {

    public Instant time() {
      return timeOf(name);
    }
  }

  /**
   * A fact that takes the place of others. It names those that its author could see, so two people
   * who act without knowing of each other leave two facts standing, whatever their clocks say.
   */
  public interface Replacing {

    @Nullable List<String> replaces();
  }

  public Path folder() {
    return owner.resolve(FOLDER);
  }

  public boolean exist() {
    return Files.isDirectory(folder());
  }

  // ---- Reading

  /** The names of the facts of one kind, oldest first. */
  public List<String> names(String kind) throws IOException {
    return allNames().filter(name -> name.startsWith(kind + "-")).toList();
  }

  private Stream<String> allNames() throws IOException {
    return FileTree.entries(folder()).stream()
        .map(file -> file.getFileName().toString())
        .filter(NAME.asMatchPredicate());
  }

  private static Instant timeOf(String name) {
    return TIME.parse(NAME.matcher(name).replaceFirst("${time}"), Instant::from);
  }

  /**
   * The facts of one kind, oldest first.
   *
   * @throws BrokenFileException if one is damaged, as after an interrupted copy
   */
  public <T extends Record> List<Fact<T>> read(String kind, Class<T> type) throws IOException {
    List<Fact<T>> facts = new ArrayList<>();
    for (String name : names(kind)) {
      facts.add(new Fact<>(name, JsonFile.read(folder().resolve(name), type)));
    }
    return facts;
  }

  public <T extends Record> List<T> contents(String kind, Class<T> type) throws IOException {
    return read(kind, type).stream().map(Fact::content).toList();
  }

  /** The facts of one kind that no other has replaced, oldest first. */
  public <T extends Record & Replacing> List<Fact<T>> standing(String kind, Class<T> type)
      throws IOException {
    List<Fact<T>> all = read(kind, type);
    Set<String> replaced = new HashSet<>();
    all.forEach(
        fact -> replaced.addAll(Objects.requireNonNullElse(fact.content.replaces(), List.of())));
    return all.stream().filter(fact -> !replaced.contains(fact.name)).toList();
  }

  /** A text that changes if a fact whose name passes the test is added, repaired or deleted. */
  public String state(Predicate<String> isRelevant) throws IOException {
    StringBuilder state = new StringBuilder();
    for (Path file : FileTree.entries(folder())) {
      String name = file.getFileName().toString();
      if (name.endsWith(".json") && isRelevant.test(name)) {
        state.append(stateOf(file));
      }
    }
    return state.toString();
  }

  static String stateOf(Path file) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    return file.getFileName()
        + " "
        + attributes.size()
        + " "
        + attributes.lastModifiedTime()
        + "\n";
  }

  // ---- Adding

  /** Adds a fact, which is newer than all others of its kind even if the clock has gone back. */
  public void add(String kind, Record content) throws IOException {
    Instant time = Instant.now();
    List<String> earlier = names(kind);
    if (!earlier.isEmpty()) {
      time = ObjectUtils.max(time, timeOf(earlier.getLast()).plus(1, ChronoUnit.MICROS));
    }
    String name =
        "%s-%s-%08x.json".formatted(kind, TIME.format(time), ThreadLocalRandom.current().nextInt());
    JsonFile.writeCompact(folder().resolve(name), content);
  }

  /** Adds a fact, unless it would only repeat the newest of its kind. */
  public void addIfNew(String kind, Record content) throws IOException {
    List<String> earlier = names(kind);
    if (earlier.isEmpty()
        || !content.equals(
            JsonFile.read(folder().resolve(earlier.getLast()), content.getClass()))) {
      add(kind, content);
    }
  }

  // ---- Attachments

  /** Stores bulky contents once, however many facts refer to them, and returns their name. */
  public String attach(String kind, Record content) throws IOException {
    String text = JsonFile.toCompactJson(content);
    String name = "%s-%s.json".formatted(kind, new Sha256().add(text).hex());
    JsonFile.writeText(folder().resolve(name), text);
    return name;
  }

  public <T extends Record> T attachment(String name, Class<T> type) throws IOException {
    return JsonFile.read(folder().resolve(name), type);
  }
}
