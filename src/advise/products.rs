//! The supported products. Each is defined in its own file under `schema/`.

pub use super::schema::{BuiltInValue, Key, Product, Role};

use super::schema::SCHEMAS;

/// Every product.
pub const PRODUCTS: &[Product] = &{
    let mut products = [SCHEMAS[0].product; SCHEMAS.len()];
    let mut index = 0;
    while index < products.len() {
        products[index] = SCHEMAS[index].product;
        index += 1;
    }
    products
};
