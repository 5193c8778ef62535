// `LESSON=swim,lost` restricts the tests that go through the course to those lessons.
const selected = process.env.LESSON?.split(',');

export const isSelected = (...names) => !selected || names.some((name) => selected.includes(name));
