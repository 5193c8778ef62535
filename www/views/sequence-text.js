export * from './sequence/text.js';
