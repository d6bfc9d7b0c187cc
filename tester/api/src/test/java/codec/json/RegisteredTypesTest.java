package codec.json;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RegisteredTypesTest {

  record Contended() {}

  @Test
  void completesARegistrationThatAnotherThreadHasBegun() {
    Json.register(Contended.class);
    KnownType.of(Contended.class).registered = null; // as if only the tag had been published

    Json.register(Contended.class);

    assertThat(RegisteredTypes.ofType(Contended.class)).isNotNull();
  }
}
