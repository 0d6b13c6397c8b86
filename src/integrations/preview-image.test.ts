import { expect, it } from 'vitest';
import { breakLines, previewImage } from './preview-image.ts';

it('breaks a title into lines that fit, about as long as each other', () => {
  expect(breakLines('Raft leader election')).toEqual(['Raft leader election']);
  expect(breakLines('When the server answers, and when it only seems to')).toEqual([
    'When the server answers,',
    'and when it only seems to',
  ]);
});

it('draws a PNG of the size that other sites ask for, whatever the title holds', () => {
  const image = Buffer.from(previewImage('A < B & “C”', 'Katas'));
  expect(image.subarray(1, 4).toString()).toBe('PNG');
  expect([image.readUInt32BE(16), image.readUInt32BE(20)]).toEqual([1_200, 630]);
});
