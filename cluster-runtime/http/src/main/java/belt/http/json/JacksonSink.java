package belt.http.json;

import belt.spec.json.JsonSink;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Streams tokens through Jackson.
record JacksonSink(JsonGenerator out) implements JsonSink {
    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private static void run(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void startObject() {
        run(out::writeStartObject);
    }

    @Override
    public void endObject() {
        run(out::writeEndObject);
    }

    @Override
    public void startArray() {
        run(out::writeStartArray);
    }

    @Override
    public void endArray() {
        run(out::writeEndArray);
    }

    @Override
    public void name(String name) {
        run(() -> out.writeFieldName(name));
    }

    @Override
    public void text(String value) {
        run(() -> out.writeString(value));
    }

    @Override
    public void number(long value) {
        run(() -> out.writeNumber(value));
    }

    @Override
    public void fraction(double value) {
        run(() -> out.writeNumber(value));
    }

    @Override
    public void flag(boolean value) {
        run(() -> out.writeBoolean(value));
    }

    @Override
    public void nothing() {
        run(out::writeNull);
    }
}
