package labkit.checker;

import labkit.checker.KvOutput.Found;

/** Lab 4's service as a model. A key's state is its value and version; version 0 means absent. */
final class KvModel implements Model<Found, KvInput, KvOutput> {

  static boolean isMaybe(Operation<KvInput, KvOutput> operation) {
    return operation.output().orElse(null) instanceof KvOutput.Maybe;
  }

  @Override
  public Found initial() {
    return new Found("", 0);
  }

  @Override
  public Step<Found, KvOutput> step(Found state, KvInput input) {
    if (input instanceof KvInput.Put put && put.version() == state.version()) {
      return new Step<>(new Found(put.value(), put.version() + 1), new KvOutput.Stored());
    }
    if (state.version() == 0) {
      return new Step<>(state, new KvOutput.NoKey());
    }
    return new Step<>(state, input instanceof KvInput.Get ? state : new KvOutput.WrongVersion());
  }

  @Override
  public Object partition(KvInput input) {
    return input.key();
  }

  @Override
  public boolean isAmbiguous(KvOutput output) {
    return output instanceof KvOutput.Maybe;
  }
}
