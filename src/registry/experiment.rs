//! The setups of an experiment, which the page's Lab and the command line share.

use super::{Registry, SetupError};
use crate::lab::classroom;
use crate::lab::grid::{Axis, Cell};
use crate::settings::Setup;

impl Registry {
    /// Returns a setup for each combination of the axes' values, under the [classroom preset](classroom). The last axis
    /// varies fastest. The setups are not validated.
    ///
    /// The settings of `setup` and the axes win over the preset. Commands are written for `setup.nodes`, and are
    /// adapted to each size as by [`with_setting`](Self::with_setting).
    pub fn experiment(&self, setup: &Setup, axes: &[Axis]) -> Result<Vec<Cell>, SetupError> {
        let entry = self.find(&setup.protocol)?;
        let mut base = setup.clone();
        for &(name, value) in entry.info.preset {
            base.knobs.entry(name.into()).or_insert_with(|| value.into());
        }
        let mut cells = self.vary(&base, axes)?;
        classroom::apply(entry.classroom, &mut cells);
        Ok(cells)
    }

    /// Like [`experiment`](Self::experiment), without the preset.
    pub(crate) fn vary(&self, setup: &Setup, axes: &[Axis]) -> Result<Vec<Cell>, SetupError> {
        let mut cells = vec![Cell { setup: setup.clone(), chosen: Vec::new() }];
        for Axis { name, values } in axes {
            let mut varied = Vec::new();
            for cell in &cells {
                for value in values {
                    let mut chosen = cell.chosen.clone();
                    chosen.push((name.clone(), value.clone()));
                    varied.push(Cell { setup: self.with_setting(&cell.setup, name, value)?, chosen });
                }
            }
            cells = varied;
        }
        Ok(cells)
    }
}
