//! Compares the engine with published results, with one file per paper and one test per claim.
//!
//! Seeds are fixed, so a failure means that behavior has changed. A mean over R runs must be within 4σ/√R, with σ
//! estimated from the runs; with random seeds, one comparison in 16,000 would fail. Against a published mean of R₀
//! runs, the tolerance is 4σ√(1/R + 1/R₀) plus half a unit of the last printed digit.
//!
//! "Reference" values come from independent throwaway programs, one per claim, that were written before the engine to
//! decide how to interpret a paper.

mod lab;

mod asynchronous;
mod averaging;
mod completion;
mod demers;
mod hayashibara;
mod kempe;
mod random_graphs;
mod scuttlebutt;
mod sir;
mod van_renesse;
