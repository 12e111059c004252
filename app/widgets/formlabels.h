#pragma once

#include <QLabel>

namespace mdash::console {

/// The label of @p field in a form. A long text wraps, so that it leaves room for the field.
[[nodiscard]] QLabel *fieldLabel(const QString &text, QWidget *field);

/// A label in the error colour, for why a form's input is invalid.
[[nodiscard]] QLabel *problemLabel(QWidget *parent);

} // namespace mdash::console
