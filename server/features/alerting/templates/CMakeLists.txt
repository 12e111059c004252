# The template language: Go's text/template with the functions of Grafana, Alertmanager and Prometheus.
mdash_add_feature(
    STORE alerttemplate.cpp builtintemplates.cpp collectionfunctions.cpp numberfunctions.cpp scalarformat.cpp templatefunctions.cpp
        templatelexer.cpp htmlcontext.cpp markedtext.cpp syntaxcontext.cpp
        templatelibrary.cpp templatemembers.cpp templateparser.cpp templatepattern.cpp templateprint.cpp templaterun.cpp
        templatevalue.cpp textfunctions.cpp urlfunctions.cpp)
