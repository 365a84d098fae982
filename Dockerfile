# The same image as ./daytwo image makes, for those who have Docker: docker build -t registry.example.com/daytwo:0.1.0 .
FROM mcr.microsoft.com/dotnet/sdk:11.0 AS build
WORKDIR /src
COPY . .
RUN bash -euc 'root=/src; . eng/programs.sh; . eng/building.sh; publish /published src/Cli/Cli.csproj'
# The folder of the libraries has the name of the architecture.
RUN apt-get update && apt-get install -y --no-install-recommends libisal2 \
  && library=/usr/lib/$(uname -m)-linux-gnu/libisal.so.2 && install -D "$library" "/isal$library"

# Chiseled: no shell, no package manager; "extra" has time zones and certificate authorities.
FROM mcr.microsoft.com/dotnet/runtime-deps:11.0-resolute-chiseled-extra
COPY --from=build /published/daytwo /usr/bin/daytwo
# Snapshots are compressed faster and smaller with it.
COPY --from=build /isal/ /
ENV DOTNET_EnableDiagnostics=0
USER 65532:65532
ENTRYPOINT ["/usr/bin/daytwo"]
