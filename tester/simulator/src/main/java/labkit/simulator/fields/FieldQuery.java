package labkit.simulator.fields;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.events.Caller;
import labkit.events.FieldChange;
import org.jspecify.annotations.Nullable;

/** The values of {@code FIELD=} and {@code STOP=}. */
public record FieldQuery(List<Selector> selectors, @Nullable Stop stop) {

  public FieldQuery {
    selectors = selectors.stream().distinct().toList();
  }

  /** The selectors, as {@code FIELD=} takes them. */
  public String names() {
    return selectors.stream().map(Selector::toString).collect(Collectors.joining(","));
  }

  /** One name in {@code FIELD=}, such as {@code S2.KvServer.data}. Null parts match anything. */
  public record Selector(@Nullable Integer server, @Nullable String type, @Nullable String field) {

    private static final String ALL = "all";
    private static final String NAME = "(\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*)";
    private static final Pattern SYNTAX =
        Pattern.compile("(?:[Ss](\\d{1,9})\\.)?(?:" + NAME + "\\.)?" + NAME);

    public static Selector parse(String text) {
      Matcher parts = SYNTAX.matcher(text.strip());
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "'%s' is not a field name; use a form such as log, S2.log, Raft.log or all"
                .formatted(text));
      }
      return new Selector(
          parts.group(1) == null ? null : Integer.valueOf(parts.group(1)),
          parts.group(2),
          parts.group(3).equals(ALL) ? null : parts.group(3));
    }

    public boolean includes(Caller owner) {
      return server == null || owner.equals(Caller.server(server));
    }

    @Override
    public String toString() {
      return (server == null ? "" : "S" + server + ".")
          + (type == null ? "" : type + ".")
          + (field == null ? ALL : field);
    }

    /** Whether a recorded change has this selector's server and field name. */
    public boolean covers(FieldChange change) {
      return (change.variable().isStatic() || includes(change.owner()))
          && (field == null || field.equals(change.variable().field()));
    }
  }

  /** Where a debugger should stop: right after a change, or on entry to an RPC's handler. */
  public record Stop(Kind kind, long number) {

    public enum Kind {
      CHANGE,
      RPC
    }

    private static final Pattern SYNTAX = Pattern.compile("(?i)(rpc#?|#)?([1-9]\\d{0,17})");

    public static Stop parse(String text) {
      Matcher parts = SYNTAX.matcher(text.strip());
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "expected a change's number, such as 12, or an RPC's, such as rpc77, but got '%s'"
                .formatted(text));
      }
      return new Stop(
          parts.group(1) == null ? Kind.CHANGE : Kind.RPC, Long.parseLong(parts.group(2)));
    }
  }
}
