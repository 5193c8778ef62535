/** What hangs itself into the page, in this order. The page runs with any of them left out. */
import beliefs from './beliefs/index.js';
import closer from './closer/index.js';
import cluster from './cluster/index.js';
import compare from './compare/index.js';
import drop from './drop/index.js';
import events from './events/index.js';
import glossary from './glossary/index.js';
import help from './help/index.js';
import keys from './keys/index.js';
import lab from './lab/index.js';
import lessons from './lessons/index.js';
import looks from './looks/index.js';
import network from './network/index.js';
import nodeMenu from './node-menu/index.js';
import onward from './onward/index.js';
import program from './program/index.js';
import real from './real/index.js';
import share from './share/index.js';
import reload from './share/reload.js';
import thousands from './thousands/index.js';
import why from './why/index.js';
import workbench from './workbench/index.js';

/** @type {readonly import('../app.js').Part[]} */
export const PARTS = [
  why, lessons, program, network, real, reload, share, workbench, looks, closer, thousands, keys, beliefs, compare, lab, cluster, glossary, help, onward,
  nodeMenu, events, drop,
];
