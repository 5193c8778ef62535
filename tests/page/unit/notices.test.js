// The license notices in the built page.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { format } from '../../../scripts/notices.mjs';

test('works with the same terms keep their copyright notices, and share the terms', () => {
  const terms = 'Permission is hereby granted, free of charge, to any person.';
  const sections = format([
    { name: 'one', text: `Copyright 2020 One\n\n${terms}` },
    { name: 'stricter', text: `Copyright 2021 Stricter\n\n${terms} Except on Sundays.` },
    { name: 'two', text: `Copyright 2022 Two\n\n${terms.replace(' to ', '\nto ')}` },
    { name: 'other', text: 'Copyright 2023 Other\n\nOther terms.' },
  ]).split(/\n\n-+\n\n/);
  assert.deepEqual(sections.slice(1), [
    `one\nCopyright 2020 One\n\ntwo\nCopyright 2022 Two\n\n${terms}`,
    `stricter\nCopyright 2021 Stricter\n\n${terms} Except on Sundays.`,
    'other\n\nCopyright 2023 Other\n\nOther terms.',
  ]);
});
