package labkit.viewer;

import com.google.gson.TypeAdapter;
import com.google.gson.annotations.JsonAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Optional;
import labkit.events.CodeTrace;
import labkit.events.RecordedRun;

/** A run's {@link CodeTrace} as JSON. It is most of a page, so it is prepared in the background. */
@JsonAdapter(PageCode.Adapter.class)
public final class PageCode {
  private final Background<Optional<String>> json;

  PageCode(RecordedRun recording) {
    json = new Background<>(() -> recording.log().details().codeTrace().map(PageData.GSON::toJson));
  }

  static final class Adapter extends TypeAdapter<PageCode> {
    @Override
    public void write(JsonWriter out, PageCode code) throws IOException {
      out.jsonValue(code.json.await().orElse(null));
    }

    @Override
    public PageCode read(JsonReader in) {
      throw new UnsupportedOperationException("only the page reads its data");
    }
  }
}
