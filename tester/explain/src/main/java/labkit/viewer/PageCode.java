package labkit.viewer;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Optional;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.timeline.CodeTrace;

/**
 * Everything in a timeline that reveals the solution: its {@link CodeTrace}, and the report with
 * the lines that it quotes. The trace is large, so it is prepared in the background.
 */
final class PageCode {
  private static final Gson GSON =
      new GsonBuilder()
          .disableHtmlEscaping()
          .registerTypeAdapter(CodeTrace.Step.class, new StepRow())
          .registerTypeAdapter(CodeTrace.Value.class, new ValueRow())
          .registerTypeAdapter(CodeTrace.Part.class, new PartRow())
          .create();

  private final Background<Optional<String>> json;

  PageCode(RecordedRun recording) {
    json =
        new Background<>(
            () -> recording.log().details().attachment(CodeTrace.class).map(GSON::toJson));
  }

  /** Empty if the page would gain nothing from it. */
  Optional<String> toJson(Report report) {
    Optional<String> trace = json.await();
    if (trace.isEmpty() && report.equals(report.withoutCode())) {
      return Optional.empty();
    }
    String lines = GSON.toJson(PageVerdict.linesOf(report));
    return Optional.of(
        "{\"lines\":" + lines + trace.map(it -> ",\"trace\":" + it).orElse("") + "}");
  }

  private abstract static class WriteOnly<T> extends TypeAdapter<T> {
    @Override
    public T read(JsonReader in) {
      throw new UnsupportedOperationException("only the page reads its data");
    }
  }

  // Steps and values are so many that they go without their field names, which data/code.js
  // restores.

  private static final class StepRow extends WriteOnly<CodeTrace.Step> {
    @Override
    public void write(JsonWriter out, CodeTrace.Step step) throws IOException {
      out.beginArray().value(step.site()).value(step.call()).value(step.position());
      out.value(step.micros()).value(step.exit()).endArray();
    }
  }

  private static final class PartRow extends WriteOnly<CodeTrace.Part> {
    @Override
    public void write(JsonWriter out, CodeTrace.Part part) throws IOException {
      out.beginArray().value(part.key()).value(part.text()).value(part.state());
      out.value(part.writer()).value(part.from()).value(part.until()).endArray();
    }
  }

  private static final class ValueRow extends WriteOnly<CodeTrace.Value> {
    @Override
    public void write(JsonWriter out, CodeTrace.Value value) throws IOException {
      out.beginArray().value(value.step()).value(value.role().name());
      out.value(value.name()).value(value.text()).value(value.origin().name());
      out.value(value.from()).value(value.producer()).value(value.route().name());
      out.value(value.change()).value(value.state());
      CodeTrace.Access access = value.access();
      if (access != null) {
        out.beginArray().value(access.field()).value(access.owner());
        out.value(access.changes()).value(access.isChange());
        for (int guard : access.guards()) {
          out.value(guard);
        }
        out.endArray();
      }
      out.endArray();
    }
  }
}
